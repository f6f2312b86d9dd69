/** `npm run bench`: measures the figures of the manual and of README.md, each case in its own process. */
import { spawnSync } from "node:child_process";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { CASES } from "./cases";
import { idlePageCase } from "./idle";
import { followerCase } from "./follower";
import { articleCase, slideChangeCase, slideJumpCase } from "./slides";
import type { Measurement } from "./measure";
import { openingCase } from "./opening";
import { twinDumpCase } from "./twin";
import { REWIND_SIZES, rewindCase } from "./rewind";

const USAGE = `usage: npm run bench -- [--json] [--only CASE]… [--against DIR] [--rounds N] | --twin PLACE

  --json        print one line {"name", "value", "unit"} per measurement, instead of a table
  --only CASE   run only this case or group of cases; can be repeated
  --twin PLACE  measure only the cluster whose dump is in this file or folder
  --against DIR alternate with the built page in this folder, for "opening" (default), "rewind", "idle.page",
                "slide-jump", "slide-change", "article" or "follower"
  --rounds N    repeat "rewind" N times instead of five, or "idle.page" instead of three
  --help        show this help

cases: ${CASES.map((c) => c.name).join(", ")}
`;

/** These can also measure another build. */
const SLIDE_CASES = new Map([
  ["slide-jump", slideJumpCase],
  ["slide-change", slideChangeCase],
  ["article", articleCase],
  ["follower", followerCase],
]);

/** The largest cluster may need more than 1 MB of heap per node. */
const HEAP_FLAG = "--max-old-space-size=6144";

interface Options {
  readonly json: boolean;
  readonly only: readonly string[];
  readonly twin: string | undefined;
  readonly against: string | undefined;
  readonly rounds: number | undefined;
  /** Internal: the case that this child process runs. */
  readonly run: string | undefined;
  readonly help: boolean;
}

function parseOptions(): Options {
  const { values } = parseArgs({
    options: {
      json: { type: "boolean", default: false },
      only: { type: "string", multiple: true, default: [] },
      twin: { type: "string" },
      against: { type: "string" },
      rounds: { type: "string" },
      run: { type: "string" },
      help: { type: "boolean", default: false },
    },
  });
  const { json, only, twin, against, run, help } = values;
  const rounds = values.rounds === undefined ? undefined : Number(values.rounds);
  if (rounds !== undefined && !(Number.isInteger(rounds) && rounds > 0))
    throw new Error("--rounds must be a positive whole number");
  return { json, only, twin, against, rounds, run, help };
}

function selectCases(only: readonly string[]): string[] {
  const names = CASES.filter((c) => only.length > 0 || !c.isOptional).map((c) => c.name);
  for (const wanted of only) {
    if (!names.some((name) => matches(name, wanted))) throw new Error(`there is no case ${wanted}`);
  }
  return names.filter((name) => only.length === 0 || only.some((wanted) => matches(name, wanted)));
}

function matches(name: string, wanted: string): boolean {
  return name === wanted || name.startsWith(`${wanted}.`);
}

/** @returns the measurements of a case, or undefined if it failed (the child prints the error) */
function runCase(name: string): Measurement[] | undefined {
  const child = spawnSync(process.execPath, [HEAP_FLAG, fileURLToPath(import.meta.url), "--run", name], {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
  if (child.status !== 0) return undefined;
  const lines = child.stdout.split("\n").filter((line) => line.startsWith("{"));
  return lines.map((line) => JSON.parse(line) as Measurement);
}

function show({ name, value, unit }: Measurement, json: boolean): void {
  const rounded = Number(value.toPrecision(4));
  if (json) console.log(JSON.stringify({ name, value: rounded, unit }));
  else console.log(`${name.padEnd(40)} ${rounded.toLocaleString("en").padStart(14)} ${unit}`);
}

async function main(): Promise<void> {
  const options = parseOptions();
  if (options.help) {
    console.log(USAGE);
    return;
  }
  if (options.twin !== undefined) {
    for (const m of await twinDumpCase(options.twin)) show(m, options.json);
    return;
  }
  const { against, rounds } = options;
  const isCustom = against !== undefined || rounds !== undefined;
  if (isCustom && options.only.some((wanted) => matches("idle.page", wanted))) {
    for (const m of await idlePageCase(against, rounds)) show(m, options.json);
    return;
  }
  const sizes = REWIND_SIZES.filter(({ name }) => options.only.some((wanted) => matches(name, wanted)));
  if (sizes.length > 0 && isCustom) {
    for (const m of await rewindCase(sizes, against, rounds)) show(m, options.json);
    return;
  }
  if (rounds !== undefined) throw new Error("--rounds needs --only rewind or --only idle.page");
  if (against !== undefined) {
    const chosen = options.only.flatMap((name) => SLIDE_CASES.get(name) ?? []);
    for (const compare of chosen.length > 0 ? chosen : [openingCase])
      for (const m of await compare(against)) show(m, options.json);
    return;
  }
  if (options.run !== undefined) {
    const figures = (await CASES.find((c) => c.name === options.run)?.run()) ?? [];
    for (const m of figures) console.log(JSON.stringify(m));
    return;
  }
  for (const name of selectCases(options.only)) {
    const figures = runCase(name);
    if (figures === undefined) {
      console.error(`${name} failed`);
      process.exitCode = 1;
    }
    for (const m of figures ?? []) show(m, options.json);
  }
}

main().catch((error: unknown) => {
  if (process.argv.includes("--run")) throw error;
  console.error(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`);
  process.exitCode = 2;
});
