/** Process helpers shared by the server commands. */
import process from "node:process";
import { printableLines } from "./support/printable";

/** Closes the server and exits when it is interrupted or terminated, or its terminal window is closed. */
export function stopOnSignal(server: { close(): Promise<void> }): void {
  const end = (): void => void server.close().finally(() => process.exit(0));
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, end);
}

interface ListenError extends NodeJS.ErrnoException {
  readonly address?: string;
  readonly port?: number;
}

const PROBLEMS: Readonly<Record<string, (error: ListenError) => string>> = {
  EADDRINUSE: ({ port }) => `Port ${port} is already in use. Choose another one with --port.`,
  EACCES: ({ port }) => `Permission denied for port ${port}. Choose one above 1023 with --port.`,
  EADDRNOTAVAIL: ({ address }) => `This machine does not have the address ${address}.`,
};

/** Formats an error as a message. `TypeError` and the like indicate bugs and keep their stack. */
export function problemOf(error: unknown): unknown {
  const { code = "", syscall } = error as NodeJS.ErrnoException;
  const known = syscall === "listen" ? PROBLEMS[code]?.(error as ListenError) : undefined;
  return known ?? (error instanceof Error && error.name === "Error" ? printableLines(error.message) : error);
}

/** Runs `main`. On failure, prints the error and exits with code 1. */
export function runMain(main: () => Promise<void>): void {
  main().catch((error: unknown) => {
    console.error(problemOf(error));
    process.exit(1);
  });
}
