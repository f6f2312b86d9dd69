import { parseArgs } from "node:util";
import { CLUSTER_FLAGS, clusterUsage, clusterConfigFromFlags, numberOr } from "./support/cluster-flags";
import type { ServeOptions } from "./server/serve";
import { err, ok, type Result } from "../shared/result";
import { DEFAULT_CONFIG } from "../cluster/config";

/** Options of the headless cluster. */
export interface ServerOptions extends ServeOptions {
  /** File or directory of a dump to run instead of `config`. */
  readonly twin?: string;
  /** Instead of serving, print the run's hash at this virtual time, in microseconds. */
  readonly until?: number;
}

/** @param command the command name to show */
export const usage = (command: string): string => `\
Run a simulated cluster without a browser, and serve its API to kubectl and other clients.

Usage: ${command} [options]

Options:
${clusterUsage()}
  --empty           start with 1 master and 2 workers that run no components, and read
                    commands such as "start master-1/etcd" from standard input
  --speed X         simulated seconds per real second, 0.001 to 1000 (default 1)
  --port N          port on 127.0.0.1; 0 selects a free port (default 8001)
  --workload NAME   initial workload: web (default), web-graceful (web with a preStop sleep) or none
  --traffic N       user requests per second to that workload, 0 to 1000 (default ${DEFAULT_CONFIG.traffic})
  --hash-at X       print the hash of the run after X simulated seconds, and exit.
                    In the browser, kubarium.history() returns the same hash for the same run
  -h, --help        show this help

Examples:
  ${command} --masters 1 --workers 5
  ${command} --config cluster.yaml --speed 10
`;

/** Maximum `--hash-at`, in microseconds. */
const MAX_UNTIL = 86_400e6;

const FLAGS = {
  ...CLUSTER_FLAGS,
  empty: { type: "boolean" },
  speed: { type: "string" },
  port: { type: "string" },
  workload: { type: "string" },
  traffic: { type: "string" },
  "hash-at": { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;

/**
 * @param readFile returns a file's text, or throws if it is missing
 * @returns the options, "help", or an error message
 */
export function parseOptions(
  args: readonly string[],
  readFile?: (file: string) => string,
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

/** Checks a TCP port; 0 stands for any free one. */
export function portError(port: number): string | undefined {
  return Number.isInteger(port) && port <= 65_535 ? undefined : "port must be an integer from 0 to 65535";
}

function parse(args: readonly string[]) {
  return parseArgs({ args: [...args], options: FLAGS, strict: true, allowPositionals: false }).values;
}
