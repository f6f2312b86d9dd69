import { parseArgs } from "node:util";
import { err, ok, type Result } from "../../shared/result";
import type { ClusterConfig } from "../../sim/cluster/commands";
import { CLUSTER_FLAGS, CLUSTER_USAGE, describedCluster, numberIn } from "../options";

/** What is asked, and of whom. */
export interface TryOptions {
  readonly files: readonly string[];
  readonly config: ClusterConfig;
  /** Its masters have no Nodes, as clouds manage them. */
  readonly managed: boolean;
  /** File or folder of a dump: that cluster, instead of `config`. */
  readonly twin?: string;
  /** `each`, `each-master`, `each-zone`, `each-pod`, or names of machines and zones. */
  readonly lose: readonly string[];
  /** `each`, or names of machines. */
  readonly drain: readonly string[];
  /** `each`, or names of workloads. */
  readonly restart: readonly string[];
  readonly atLeast: number;
  readonly json: boolean;
  readonly junit?: string;
}

/** @param command the words that run it */
export const usage = (command: string): string => `usage: ${command} FILE|FOLDER|-… [options]

Applies manifests to a simulated cluster, and lives what may happen to it next: is everybody answered all the time?

  --lose WHAT       each (worker), each-master, each-zone, each-pod, or the name of a machine or zone
  --drain WHAT      each (worker), or the name of a machine
  --restart WHAT    each (workload), or the name of one: it is rolled out anew
  --at-least N      so many copies of each workload have to work all the time (default 1)
  --json            print the result as JSON
  --junit FILE      write it as JUnit XML, too
${CLUSTER_USAGE}
  --help            this text

Without --lose, --drain and --restart: each of each. All can be given several times.
One master is enough as long as only workers are lost: then there is one, unless you say how many.
For what fails, a file try-….kubarium.json is written. It holds the cluster and your manifests, with the values of
Secrets replaced, and those of variables that look like secrets. Numbers, booleans and names of objects stay.
Exit code 0: it holds; 1: it does not; 2: a file or a flag is wrong, or the API server refuses something.
`;

const FLAGS = {
  ...CLUSTER_FLAGS,
  lose: { type: "string", multiple: true },
  drain: { type: "string", multiple: true },
  restart: { type: "string", multiple: true },
  "at-least": { type: "string", default: "1" },
  json: { type: "boolean", default: false },
  junit: { type: "string" },
  help: { type: "boolean" },
} as const;

/** @returns the options, "help", or what is wrong with the arguments */
export function parseTryOptions(args: readonly string[]): Result<TryOptions | "help", string> {
  let given: ReturnType<typeof parse>;
  try {
    given = parse(args);
  } catch (e) {
    return err(e instanceof Error ? e.message : String(e));
  }
  const { values, positionals: files } = given;
  if (values.help) return ok("help");
  const { twin, junit, json, lose = [], drain = [], restart = [] } = values;
  if (files.length === 0 && twin === undefined) return err("name files with manifests, or a twin");
  const atLeast = numberIn(values["at-least"]);
  if (!Number.isInteger(atLeast)) return err("at-least must be a whole number");
  const config = describedCluster(values);
  if (!config.ok) return config;
  // Nobody asks the masters as long as none of them is lost.
  const isOneEnough =
    values.masters === undefined &&
    values.config === undefined &&
    [...lose, ...drain].every((name) => /^(?:each|each-pod|worker-\d+)$/.test(name));
  const isNothingAsked = lose.length + drain.length + restart.length === 0;
  return ok({
    files,
    config: { ...config.value, ...(isOneEnough && { masters: 1 }) },
    managed: isOneEnough && config.value.cloud,
    ...(twin !== undefined && { twin }),
    lose: isNothingAsked ? ["each"] : lose,
    drain: isNothingAsked ? ["each"] : drain,
    restart: isNothingAsked ? ["each"] : restart,
    atLeast,
    json,
    ...(junit !== undefined && { junit }),
  });
}

function parse(args: readonly string[]) {
  return parseArgs({ args: [...args], options: FLAGS, strict: true, allowPositionals: true });
}
