/** What the programs that serve have in common. */
import process from "node:process";
import { printableLines } from "./printable";

/** Ends the process once its server has closed, when it is told to stop. */
export function stopWhenTold(server: { close(): Promise<void> }): void {
  const end = (): void => void server.close().finally(() => process.exit(0));
  process.once("SIGINT", end);
  process.once("SIGTERM", end);
}

/** What the system says when a server cannot listen. */
interface ListenError extends NodeJS.ErrnoException {
  readonly address?: string;
  readonly port?: number;
}

const PROBLEMS: Readonly<Record<string, (error: ListenError) => string>> = {
  EADDRINUSE: ({ port }) => `Port ${port} is taken: choose another one with --port.`,
  EACCES: ({ port }) => `You may not open port ${port}: choose one above 1023 with --port.`,
  EADDRNOTAVAIL: ({ address }) => `This machine does not have the address ${address}.`,
};

/** In a sentence. A `TypeError` and its like are faults of the program: they keep their stack. */
export function problemOf(error: unknown): unknown {
  const { code = "", syscall } = error as NodeJS.ErrnoException;
  const known = syscall === "listen" ? PROBLEMS[code]?.(error as ListenError) : undefined;
  return known ?? (error instanceof Error && error.name === "Error" ? printableLines(error.message) : error);
}

/** Runs a program; what it fails of is said, and ends the process. */
export function runMain(main: () => Promise<void>): void {
  main().catch((error: unknown) => {
    console.error(problemOf(error));
    process.exit(1);
  });
}
