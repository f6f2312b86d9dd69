import { parseArgs } from "node:util";
import { isUserError } from "../../../shared/user-error";
import { err, ok, type Result } from "../../../shared/result";
import type { ClusterConfig } from "../../../cluster/commands";
import { CLUSTER_FLAGS, clusterUsage, clusterConfigFromFlags } from "../../support/cluster-flags";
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
  /** The file or folder of a cluster dump to use instead of `config`. */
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
export const usage = (command: string): string => `\
Apply manifests to a simulated cluster, inject failures, and report unavailable workloads.

Usage: ${command} FILE|FOLDER|-… [options]

Scenarios (can be repeated; default: --lose each --drain each --restart each):
  --lose TARGET     fail a machine or zone by name, or one at a time:
                    each (worker), each-master, each-zone or each-pod
  --drain TARGET    drain a machine by name, or each worker with "each"
  --restart TARGET  run a rollout restart of a workload by name, or of each one with "each"

Requirements:
  --at-least N      minimum number of available replicas for every workload (default 1)
  --at-least NAME=N minimum for one workload; 0 allows downtime.
                    You can also set the annotation ${AT_LEAST_ANNOTATION} on the workload
  --external KIND/[NAMESPACE/]NAME
                    declare that an object exists outside the manifests
  --strict          fail if a missing object is not declared external, or a scenario cannot run
  --baseline FILE   fail only on findings that are new, or worse than in this file
  --write-baseline FILE
                    accept all current findings, and write them to this file

Cluster:
${clusterUsage("1 if only workers are affected, otherwise 3")}

Output:
  --json            print the report as JSON
  --junit FILE      also write the report as JUnit XML
  --sarif FILE      also write the report as SARIF, for pull request annotations
  --markdown FILE   also write the report as Markdown, for a CI job summary
  -h, --help        show this help

You can set any option but --write-baseline in ${SETTINGS_FILE} in the working directory. Flags
override that file, and the file overrides annotations. As an exception, --external adds to the
file's list.

Each failure is saved as try-….kubarium.json, which you can replay in the browser. The file
contains the cluster and your manifests. The values of Secrets, and of variables that look like
secrets, are replaced.

Exit codes:
  0  the check passed
  1  the check failed
  2  an option or file is invalid, or the API server rejected a manifest

Examples:
  ${command} k8s/
  ${command} k8s/ --lose each-zone --at-least web=2
  helm template ./chart | ${command} -
`;

const FLAGS = {
  ...CLUSTER_FLAGS,
  lose: { type: "string", multiple: true },
  drain: { type: "string", multiple: true },
  restart: { type: "string", multiple: true },
  "at-least": { type: "string", multiple: true },
  baseline: { type: "string" },
  "write-baseline": {
    type: "string",
    notInFile: 'every run would pass. Pass --write-baseline once, and set "baseline" to that file',
  },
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
  if (files.length === 0 && twin === undefined) return err("specify manifest files, or --twin");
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
    ...(usesDefaultScenarios ? defaultScenarios(config.value) : { lose, drain, restart }),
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

/** Loses each machine that runs the user's pods, drains each worker, and restarts each workload. */
function defaultScenarios({
  controlPlane,
  workers,
}: ClusterConfig): Pick<TryOptions, "lose" | "drain" | "restart"> {
  const isShared = controlPlane === "shared";
  const eachWorker = isShared && workers === 0 ? [] : ["each"];
  return {
    lose: [...eachWorker, ...(isShared ? ["each-master"] : [])],
    drain: eachWorker,
    restart: ["each"],
  };
}

function parse(args: readonly string[]) {
  const options = { ...FLAGS, help: { type: "boolean", short: "h" } } as const;
  return parseArgs({ args: [...args], options, allowNegative: true, strict: true, allowPositionals: true });
}
