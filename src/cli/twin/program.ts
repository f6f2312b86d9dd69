/** `kubarium twin`: serves the page with a twin of the user's cluster. */
import process from "node:process";
import { parseArgs } from "node:util";
import { err, ok, type Result } from "../../shared/result";
import { DUMP_COMMAND, type Twin } from "../../shared/contracts/twin";
import { anonymizeTwin } from "../../engine/twin/anonymize";
import { printable, printableLines } from "../support/printable";
import { selfCheck } from "../check/program";
import { fromContext, fromFiles } from "../support/twin-sources";

const usage = (command: string): string => `Simulate your own cluster from a dump, and show it in the browser.

Usage: ${command} FILE|FOLDER… [options]
       ${command} --context NAME [options]

Options:
  --context NAME     read the cluster of this kubeconfig context once, using your kubectl
  --rename           replace names with generated ones
  --port N           port on 127.0.0.1; 0 selects a free port (default 4173)
  --open, --no-open  open the page in a browser, or only print its URL
  -h, --help         show this help

Examples:
  ${command} --context staging --rename
  ${command} cluster.json

To create a dump on another machine, run:
  ${DUMP_COMMAND}
`;

const FLAGS = {
  context: { type: "string" },
  rename: { type: "boolean" },
  port: { type: "string" },
  open: { type: "boolean" },
  help: { type: "boolean", short: "h" },
} as const;

/** Serves the page, from its flags and a twin as JSON. */
type ShowPage = (args: readonly string[], twin: string) => Promise<void>;

export async function twinProgram(args: readonly string[], command: string, show: ShowPage): Promise<void> {
  const options = parseTwinOptions(args);
  if (!options.ok) {
    console.error(`${options.error}\n\n${usage(command)}`);
    process.exitCode = 2;
    return;
  }
  if (options.value === "help") {
    console.log(usage(command));
    return;
  }
  const { context, files, isRenamed, flags } = options.value;
  let twin: Twin;
  try {
    twin = await (context === undefined ? fromFiles(files) : fromContext(context));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    console.error(printableLines(error.message));
    process.exitCode = 1;
    return;
  }
  console.log(`${printable(twin.name)}: ${twin.machines.length} machines, ${twin.objects.length} objects`);
  const shown = isRenamed ? anonymizeTwin(twin) : twin;
  await show(flags, JSON.stringify(shown));
  if (process.exitCode === undefined) for (const line of await selfCheck(shown)) console.log(printable(line));
}

interface TwinOptions {
  readonly context?: string;
  readonly files: readonly string[];
  readonly isRenamed: boolean;
  /** Flags passed on to the page command. */
  readonly flags: readonly string[];
}

/** @returns the options, "help", or an error message */
export function parseTwinOptions(args: readonly string[]): Result<TwinOptions | "help", string> {
  try {
    const { values, positionals: files } = parseArgs({
      args: [...args],
      options: FLAGS,
      strict: true,
      allowPositionals: true,
      allowNegative: true,
    });
    const { context, rename: isRenamed = false, port, open, help } = values;
    if (help) return ok("help");
    if ((context === undefined) === (files.length === 0))
      return err("specify either dump files or --context");
    const flags = [
      ...(port === undefined ? [] : [`--port=${port}`]),
      ...(open === undefined ? [] : [open ? "--open" : "--no-open"]),
    ];
    return ok({ ...(context === undefined ? {} : { context }), files, isRenamed, flags });
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  }
}
