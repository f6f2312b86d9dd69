/** Entry point of `kubarium` and `npm start`: serves the page with its bridge, or runs a subcommand. */
import process from "node:process";
import { parseArgs } from "node:util";
import { err, ok, type Result } from "../shared/result";
import { serveBridge } from "../server/bridge/serve";
import { enableControllerWatchdog } from "../server/controller-watchdog";
import { openInBrowser } from "./browser";
import { classProgram } from "./class/program";
import { headless } from "./headless";
import { tryPort } from "../server/listen";
import { runMain, stopOnSignal } from "./main";
import { portError } from "./options";
import { numberIn } from "../cli-support/cluster-flags";
import { testControllerProgram } from "../check/controller/program";
import { tryProgram } from "../check/program";
import { twinProgram } from "./twin/program";

/** How the program was called. */
export interface Caller {
  /** The command name to show in usage. */
  readonly command: string;
  /** Formats a subcommand's invocation. Defaults to `command` followed by the name. */
  readonly subcommand?: (name: string) => string;
  /** Directory of the built page. */
  readonly folder: string;
  /** Whether to open a browser by default. */
  readonly open: boolean;
  /** Runs before serving, once the flags are validated. */
  readonly prepare?: () => Promise<unknown>;
}

export interface PageOptions {
  readonly port: number;
  readonly open: boolean;
}

const commandFor = ({ command, subcommand }: Caller, name: string): string =>
  subcommand?.(name) ?? `${command} ${name}`;

const usage = (caller: Caller): string => `usage: ${caller.command} [options]

  --port N     port on 127.0.0.1, 0 for any free one (default 4173)
  --open       open the page in the browser${caller.open ? " (default)" : ""}
  --no-open    only say where it is${caller.open ? "" : " (default)"}
  --help       this text

${commandFor(caller, "twin")} FILE begins with a cluster of your own, from its dump.
${commandFor(caller, "class")} [options] also lets a class follow, on devices of its own.
${commandFor(caller, "cluster")} [options] runs the same cluster without a page.
${commandFor(caller, "test-controller")} FILES tests controllers under faults.
${commandFor(caller, "try")} FILES says whether manifests hold when machines fail. Each has a --help.
`;

const FLAGS = {
  port: { type: "string", default: "4173" },
  open: { type: "boolean" },
  help: { type: "boolean" },
} as const;

/** @returns the options, "help", or an error message */
export function parsePageOptions(
  args: readonly string[],
  open: boolean,
): Result<PageOptions | "help", string> {
  try {
    const { values } = parseArgs({ args: [...args], options: FLAGS, strict: true, allowNegative: true });
    if (values.help) return ok("help");
    const port = numberIn(values.port);
    const wrong = portError(port);
    return wrong === undefined ? ok({ port, open: values.open ?? open }) : err(wrong);
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  }
}

export function kubarium(args: readonly string[], caller: Caller): void {
  const [first, ...rest] = args;
  enableControllerWatchdog();
  runMain(() => {
    if (first === "cluster") return headless(rest, commandFor(caller, "cluster"));
    if (first === "try") return tryProgram(rest, commandFor(caller, "try"));
    if (first === "test-controller") return testControllerProgram(rest, commandFor(caller, first));
    if (first === "twin")
      return twinProgram(rest, commandFor(caller, "twin"), (options, twin) => page(options, caller, twin));
    return first === "class" ? classProgram(rest, commandFor(caller, "class"), caller) : page(args, caller);
  });
}

async function page(args: readonly string[], caller: Caller, twin?: string): Promise<void> {
  const options = parsePageOptions(args, caller.open);
  if (!options.ok) {
    console.error(`${options.error}\n\n${usage(caller)}`);
    process.exitCode = 2;
    return;
  }
  if (options.value === "help") {
    console.log(usage(caller));
    return;
  }
  await tryPort(options.value.port, "127.0.0.1");
  await caller.prepare?.();
  const onEntry = (): void => console.log(`The page is open. For another browser:  ${server.address}`);
  const server = await serveBridge(caller.folder, options.value.port, onEntry, undefined, twin);
  console.log(`Kubarium is at ${server.address}  (Ctrl+C stops it)`);
  console.log(`For kubectl and Helm, with the page open:  ${server.commands.sh}`);
  if (options.value.open) openInBrowser(server.address);
  stopOnSignal(server);
}
