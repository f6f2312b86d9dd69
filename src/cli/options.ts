import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import type { ServeOptions } from "../server/serve";
import { err, ok, type Result } from "../shared/result";
import type { ClusterConfig } from "../sim/cluster/commands";
import { configError, DEFAULT_CONFIG, EMPTY_CONFIG } from "../sim/cluster/config";
import { readConfigText } from "../sim/cluster/config-text";
import { textOf } from "../twin/reading/text";

/** Options of the headless cluster. */
export interface ServerOptions extends ServeOptions {
  /** File or directory of a dump to run instead of `config`. */
  readonly twin?: string;
  /** Instead of serving, print the run's hash at this virtual time, in microseconds. */
  readonly until?: number;
}

/** Usage text for the shared cluster flags. */
export const CLUSTER_USAGE = `\
  --config FILE     the cluster in YAML or JSON, as at the top of a lesson; other options change it
  --twin FILE       a cluster of your own, from the file or folder of its dump; of the others only --seed changes it
  --masters N       1, 3, 5 or 7 masters (default 3)
  --workers N       workers, 0 to 5000 (default 3)
  --seed N          seed of the run, 0 to 4294967295 (default 1)
  --on-premises     no cloud: nobody provides load balancers`;

/** @param command the command name to show */
export const usage = (command: string): string => `usage: ${command} [options]

${CLUSTER_USAGE}
  --empty           1 master and 2 workers on which nothing runs; type "start master-1/etcd" and so on
  --speed X         virtual seconds a second, 0.001 to 1000 (default 1)
  --port N          port on 127.0.0.1, 0 for any free one (default 8001)
  --workload NAME   what runs at the start: web (default) or none
  --traffic N       requests a second that users send to it, 0 to 1000 (default ${DEFAULT_CONFIG.traffic})
  --hash-at X       serve nothing: print the hash of the run at this virtual second, which is
                    the same in the page (kubarium.history() says it) when the run is the same
  --help            this text
`;

/** Maximum `--hash-at`, in microseconds. */
const MAX_UNTIL = 86_400e6;

/** Flags that describe a cluster. */
export const CLUSTER_FLAGS = {
  config: { type: "string" },
  twin: { type: "string" },
  masters: { type: "string" },
  workers: { type: "string" },
  seed: { type: "string" },
  "on-premises": { type: "boolean" },
} as const;

const FLAGS = {
  ...CLUSTER_FLAGS,
  empty: { type: "boolean" },
  speed: { type: "string" },
  port: { type: "string" },
  workload: { type: "string" },
  traffic: { type: "string" },
  "hash-at": { type: "string" },
  help: { type: "boolean" },
} as const;

/** Raw flag values. */
interface ClusterFlags {
  readonly config?: string | undefined;
  readonly masters?: string | undefined;
  readonly workers?: string | undefined;
  readonly seed?: string | undefined;
  readonly "on-premises"?: boolean | undefined;
  readonly empty?: boolean | undefined;
  readonly workload?: string | undefined;
  readonly traffic?: string | undefined;
}

function readText(file: string): string {
  const text = textOf(readFileSync(file));
  if (text === undefined) throw new Error(`${file} is no text`);
  return text;
}

const numberOr = (text: string | undefined, fallback: number): number =>
  text === undefined ? fallback : numberIn(text);

/** @returns the cluster config, or an error message */
export function clusterConfigFromFlags(
  flags: ClusterFlags,
  readFile = readText,
): Result<ClusterConfig, string> {
  const defaults = flags.empty === true ? EMPTY_CONFIG : DEFAULT_CONFIG;
  const read = flags.config === undefined ? ok(defaults) : readConfigFile(flags.config, readFile);
  if (!read.ok) return read;
  const fallback = read.value;
  const config: ClusterConfig = {
    ...fallback,
    ...(flags.empty === true && { empty: true }),
    seed: numberOr(flags.seed, fallback.seed),
    masters: numberOr(flags.masters, fallback.masters),
    workers: numberOr(flags.workers, fallback.workers),
    cloud: flags["on-premises"] ? false : fallback.cloud,
    workload: (flags.workload ?? fallback.workload) as ClusterConfig["workload"],
    traffic: numberOr(flags.traffic, fallback.traffic),
  };
  const wrong = configError(config);
  return wrong === undefined ? ok(config) : err(wrong);
}

/**
 * @param readFile returns a file's text, or throws if it is missing
 * @returns the options, "help", or an error message
 */
export function parseOptions(
  args: readonly string[],
  readFile = readText,
): Result<ServerOptions | "help", string> {
  let values: ReturnType<typeof parse>;
  try {
    values = parse(args);
  } catch (e) {
    return err(e instanceof Error ? e.message : String(e));
  }
  if (values.help) return ok("help");
  const config = clusterConfigFromFlags(values, readFile);
  if (!config.ok) return config;
  const speed = numberOr(values.speed, 1);
  const port = numberOr(values.port, 8001);
  const until = Math.round(numberOr(values["hash-at"], 0) * 1e6);
  const wrong =
    (speed >= 0.001 && speed <= 1000 ? undefined : "speed must be a number from 0.001 to 1000") ??
    portError(port) ??
    (until <= MAX_UNTIL ? undefined : "hash-at must be a number of seconds, at most a day");
  if (wrong !== undefined) return err(wrong);
  const { twin } = values;
  if (twin !== undefined && config.value.empty === true) return err("a twin cannot start empty");
  const more = { ...(twin !== undefined && { twin }), ...(values["hash-at"] !== undefined && { until }) };
  return ok({ config: config.value, speed, port, ...more });
}

function readConfigFile(file: string, readFile: (file: string) => string): Result<ClusterConfig, string> {
  try {
    const read = readConfigText(readFile(file));
    return read.ok ? read : err(`${file}: ${read.error}`);
  } catch (e) {
    return err(e instanceof Error ? e.message : String(e));
  }
}

/** @returns NaN unless `text` is a plain decimal number */
export function numberIn(text: string): number {
  return /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
}

/** Checks a TCP port; 0 stands for any free one. */
export function portError(port: number): string | undefined {
  return Number.isInteger(port) && port <= 65_535 ? undefined : "port must be an integer from 0 to 65535";
}

function parse(args: readonly string[]) {
  return parseArgs({ args: [...args], options: FLAGS, strict: true, allowPositionals: false }).values;
}
