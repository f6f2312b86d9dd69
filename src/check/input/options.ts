import { parseArgs } from "node:util";
import { isUserError } from "../../shared/user-error";
import { err, ok, type Result } from "../../shared/result";
import type { ClusterConfig } from "../../sim/cluster/commands";
import { CLUSTER_FLAGS, CLUSTER_USAGE, clusterConfigFromFlags } from "../../cli-support/cluster-flags";
import { parseExternal, type ExternalObject } from "./external";
import { AT_LEAST_ANNOTATION, parseMinimums, type Minimums } from "./min-replicas";
import { argumentsIn, SETTINGS_FILE } from "./settings";

export interface TryOptions {
  readonly files: readonly string[];
  readonly config: ClusterConfig;
  /** The masters have no Nodes, as in a managed cluster. */
  readonly managed: boolean;
  /** Neither `--workers` nor `--config` is set, so the cluster is sized to fit the manifests. */
  readonly mayGrow: boolean;
  /** File or folder of a dump: that cluster, instead of `config`. */
  readonly twin?: string;
  /** `each`, `each-master`, `each-zone`, `each-pod`, or names of machines and zones. */
  readonly lose: readonly string[];
  /** `each`, or names of machines. */
  readonly drain: readonly string[];
  /** `each`, or names of workloads. */
  readonly restart: readonly string[];
  readonly atLeast: { readonly flags: Minimums; readonly file: Minimums };
  readonly baseline: string | undefined;
  readonly writeBaseline: string | undefined;
  /** Fail for missing objects that are not declared as external, and for scenarios that cannot be run. */
  readonly strict: boolean;
  readonly external: readonly ExternalObject[];
  readonly json: boolean;
  readonly junit: string | undefined;
  readonly sarif: string | undefined;
  readonly markdown: string | undefined;
}

/** @param command the command name to show */
export const usage = (command: string): string => `usage: ${command} FILE|FOLDER|-… [options]

Applies manifests to a simulated cluster, and lives what may happen to it next: is everybody answered all the time?

  --lose WHAT       each (worker), each-master, each-zone, each-pod, or the name of a machine or zone
  --drain WHAT      each (worker), or the name of a machine
  --restart WHAT    each (workload), or the name of one: it is rolled out anew
  --at-least N      so many replicas of each workload have to work all the time (default 1)
  --at-least NAME=N the same for one workload; 0 excuses it. Its annotation ${AT_LEAST_ANNOTATION} says that, too
  --external KIND/NAME, --external KIND/NAMESPACE/NAME
                    this object exists outside the manifests. Adds to "external: [Secret/db]" in ${SETTINGS_FILE}
  --strict          fail for a missing object that is not declared external, and for a scenario that cannot be run
  --baseline FILE   fail only for what is new, or worse than in this file
  --write-baseline FILE
                    accept all that is found, and write it into this file
  --json            print the result as JSON
  --junit FILE      write it as JUnit XML, too
  --sarif FILE      write it as SARIF, too, for marks in a pull request
  --markdown FILE   write it as Markdown, too, for the summary of a job
${CLUSTER_USAGE}
  --help            this text

Without --lose, --drain and --restart: each of each. All can be given several times.
${SETTINGS_FILE} in the working directory can hold all flags. Flags beat it, and it beats annotations.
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
  "at-least": { type: "string", multiple: true },
  baseline: { type: "string" },
  "write-baseline": { type: "string" },
  external: { type: "string", multiple: true },
  strict: { type: "boolean" },
  json: { type: "boolean" },
  junit: { type: "string" },
  sarif: { type: "string" },
  markdown: { type: "string" },
} as const;

/** @returns the options, "help", or an error message */
export function parseTryOptions(
  args: readonly string[],
  settings = SETTINGS_FILE,
): Result<TryOptions | "help", string> {
  try {
    const flags = parse(args);
    return flags.values.help ? ok("help") : optionsOf(flags, parse(argumentsIn(settings, FLAGS)), settings);
  } catch (e) {
    if (!isUserError(e)) throw e;
    return err(e.message);
  }
}

/** Like `parseTryOptions`, but reads no settings file. Throws for malformed flags. */
export const parseTryFlags = (args: readonly string[]): Result<TryOptions, string> =>
  optionsOf(parse(args), parse([]), SETTINGS_FILE);

type FlagValues = ReturnType<typeof parse>;

/** Settings that are ignored when they would override a flag. */
const OVERRULED = [
  ["baseline", ["write-baseline"]],
  ["config", ["twin", "masters", "workers", "on-premises"]],
  ["masters", ["twin"]],
  ["workers", ["twin"]],
] as const;

function optionsOf(flags: FlagValues, file: FlagValues, settings: string): Result<TryOptions, string> {
  const kept = { ...file.values };
  for (const [flag, keys] of OVERRULED) if (flag in flags.values) for (const key of keys) delete kept[key];
  const values = { ...kept, ...flags.values };
  const files = flags.positionals.length > 0 ? flags.positionals : file.positionals;
  const {
    twin,
    baseline,
    json = false,
    junit,
    sarif,
    markdown,
    lose = [],
    drain = [],
    restart = [],
  } = values;
  if (files.length === 0 && twin === undefined) return err("name files with manifests, or a twin");
  const atLeast = {
    flags: parseMinimums(flags.values["at-least"] ?? [], "at-least"),
    file: parseMinimums(kept["at-least"] ?? [], `${settings}: at-least`),
  };
  const config = clusterConfigFromFlags(values);
  if (!config.ok)
    return clusterConfigFromFlags(flags.values).ok ? err(`${settings}: ${config.error}`) : config;
  if (config.value.empty === true)
    return err(`${values.config}: manifests cannot be checked on an empty cluster; remove "empty: true"`);
  // One master is enough unless a scenario affects masters.
  const isOneEnough =
    values.masters === undefined &&
    values.config === undefined &&
    [...lose, ...drain].every((name) => /^(?:each|each-pod|worker-\d+)$/.test(name));
  const usesDefaultScenarios = lose.length + drain.length + restart.length === 0;
  return ok({
    files,
    config: { ...config.value, ...(isOneEnough && { masters: 1 }) },
    managed: isOneEnough && config.value.cloud,
    mayGrow: values.workers === undefined && values.config === undefined,
    ...(twin !== undefined && { twin }),
    lose: usesDefaultScenarios ? ["each"] : lose,
    drain: usesDefaultScenarios ? ["each"] : drain,
    restart: usesDefaultScenarios ? ["each"] : restart,
    atLeast,
    external: [
      ...(file.values.external ?? []).map((entry) => parseExternal(entry, `${settings}: external`)),
      ...(flags.values.external ?? []).map((entry) => parseExternal(entry, "--external")),
    ],
    strict: values.strict ?? false,
    json,
    baseline,
    writeBaseline: values["write-baseline"],
    junit,
    sarif,
    markdown,
  });
}

function parse(args: readonly string[]) {
  const options = { ...FLAGS, help: { type: "boolean" } } as const;
  return parseArgs({ args: [...args], options, allowNegative: true, strict: true, allowPositionals: true });
}
