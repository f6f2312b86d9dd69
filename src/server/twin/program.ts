/** `kubarium twin`: the page, with somebody's own cluster in it. */
import path from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import { err, ok, type Result } from "../../shared/result";
import { DUMP_COMMAND, nameOfTwin, type Guess, type Twin } from "../../shared/twin";
import "../../late/whole";
import { judged } from "../../twin/judge";
import { told } from "../../twin/reading/problem";
import { readDump, type DumpFile } from "../../twin/reading/read-dump";
import { twinOf } from "../../twin/read-twin";
import { rename } from "../../twin/rename";
import { printable, printableLines } from "../printable";
import { selfCheck } from "../try/twin-check";
import { filesAt } from "./files";
import { listCluster } from "./kubectl";

const usage = (command: string): string => `usage: ${command} FILE|FOLDER… [options]
       ${command} --context NAME [options]

  --context NAME   read the cluster of this context of your kubeconfig, once, with your own kubectl
  --rename         with made-up names
  --port, --open, --no-open   as without "twin"
  --help           this text

Where there is no kubectl, this writes a file to bring here:
  ${DUMP_COMMAND}
`;

const FLAGS = {
  context: { type: "string" },
  rename: { type: "boolean" },
  port: { type: "string" },
  open: { type: "boolean" },
  help: { type: "boolean" },
} as const;

/** Shows the page, given its own flags and a twin in JSON. */
type ShowPage = (args: readonly string[], twin: string) => Promise<void>;

export async function twinProgram(args: readonly string[], command: string, show: ShowPage): Promise<void> {
  const asked = parseTwinOptions(args);
  if (!asked.ok) {
    console.error(`${asked.error}\n\n${usage(command)}`);
    process.exitCode = 2;
    return;
  }
  if (asked.value === "help") {
    console.log(usage(command));
    return;
  }
  const { context, files, isRenamed, flags } = asked.value;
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
  const shown = isRenamed ? rename(twin) : twin;
  await show(flags, JSON.stringify(shown));
  if (process.exitCode === undefined) for (const line of await selfCheck(shown)) console.log(printable(line));
}

interface TwinOptions {
  readonly context?: string;
  readonly files: readonly string[];
  readonly isRenamed: boolean;
  /** Those of the page. */
  readonly flags: readonly string[];
}

/** @returns the options, "help", or what is wrong with the arguments */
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
    if ((context === undefined) === (files.length === 0)) return err("name files, or a context");
    const flags = [
      ...(port === undefined ? [] : [`--port=${port}`]),
      ...(open === undefined ? [] : [open ? "--open" : "--no-open"]),
    ];
    return ok({ ...(context === undefined ? {} : { context }), files, isRenamed, flags });
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  }
}

/** @throws in a sentence, when there is no cluster in them */
export async function fromFiles(places: readonly string[]): Promise<Twin> {
  return read(filesAt(places), nameOfTwin(places.map((place) => path.basename(path.resolve(place)))), []);
}

async function fromContext(context: string): Promise<Twin> {
  const listed = await listCluster(context);
  if (!listed.ok) throw new Error(listed.error);
  const { json, forbidden } = listed.value;
  const guesses: Guess[] = forbidden.length === 0 ? [] : [{ key: "kindsForbidden", subjects: forbidden }];
  return read([{ path: "cluster.json", bytes: () => json }], context, guesses);
}

async function read(files: readonly DumpFile[], name: string, guesses: readonly Guess[]): Promise<Twin> {
  const dump = await readDump(files);
  if (judged(dump.objects) === "manifests" && dump.problems.length > 0)
    throw new Error(dump.problems.map(told).join("\n"));
  if (judged(dump.objects) === "manifests")
    throw new Error(
      `${name}: this is no cluster, as no machines are in it. Manifests can be dropped on the page.`,
    );
  const twin = twinOf(dump, name);
  return { ...twin, guesses: [...guesses, ...twin.guesses] };
}
