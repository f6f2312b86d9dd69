import {
  CONTROL_PLANE_MODES,
  controlPlaneConflict,
  type ControlPlaneConflict,
} from "../shared/contracts/control-plane";
import { MAX_WORKERS } from "../shared/contracts/machine-spec";
import { MAX_MASTERS } from "../shared/contracts/masters";
import { describeInput } from "../shared/text/describe-input";
import type { ClusterConfig } from "./commands";
import { DEFAULT_CLUSTER, EMPTY_CLUSTER } from "./default-cluster";
import { integer, machineFaults, type ConfigFault, type FieldRule } from "./machine-config";

export const DEFAULT_CONFIG: ClusterConfig = DEFAULT_CLUSTER;
export const EMPTY_CONFIG: ClusterConfig = EMPTY_CLUSTER;

const MAX_SEED = 0xffffffff;
const MAX_TRAFFIC = 1000;

/** The validators of the configuration's fields, except `machines`. */
export const fields = (maxWorkers: number, isTwin: boolean): Readonly<Record<string, FieldRule>> => ({
  seed: integer(0, MAX_SEED),
  // A new cluster needs an odd number, for quorum. A twin keeps the number in its dump.
  masters: isTwin
    ? integer(1, MAX_MASTERS)
    : { takes: "1, 3, 5 or 7", fits: (value) => [1, 3, 5, MAX_MASTERS].some((item) => item === value) },
  workers: integer(0, maxWorkers),
  cloud: { takes: "true or false", fits: (value) => typeof value === "boolean" },
  controlPlane: {
    takes: "dedicated, managed or shared",
    fits: (value) => value === undefined || CONTROL_PLANE_MODES.some((mode) => mode === value),
  },
  workload: {
    takes: "web, web-graceful or none",
    fits: (value) => value === "web" || value === "web-graceful" || value === "none",
  },
  traffic: integer(0, MAX_TRAFFIC),
  empty: {
    takes: isTwin ? "false in a twin" : "true or false",
    fits: (value) => value === undefined || value === false || (value === true && !isTwin),
  },
});

/** The valid values of `controlPlane` and the reason, by the field that rules out the chosen one. */
const CONFLICTS: Readonly<Record<ControlPlaneConflict, string>> = {
  twin: "absent in a twin (its dump decides where the control plane runs)",
  cloud: "dedicated or shared without a cloud (no provider could run the masters)",
  empty: "dedicated or shared in an empty cluster (you cannot start a provider's components)",
  machines: "dedicated or shared with custom masters (a provider chooses its own machines)",
};

/** The number of Nodes that a new cluster starts with. */
export const nodeCount = ({ controlPlane, masters, workers }: ClusterConfig): number =>
  controlPlane === "managed" ? workers : masters + workers;

/** Returns all errors in an untrusted configuration. */
export function faultsOf(
  config: Readonly<Record<string, unknown>>,
  maxWorkers: number,
): readonly ConfigFault[] {
  const faults: ConfigFault[] = [];
  for (const [field, { takes, fits }] of Object.entries(fields(maxWorkers, config["twin"] !== undefined)))
    if (!fits(config[field])) faults.push({ field, what: field, takes, value: config[field] });
  const { twin } = config;
  if (twin !== undefined && !(typeof twin === "string" && /^[0-9a-f]{16}$/.test(twin)))
    faults.push({ field: "twin", what: "twin", takes: "a twin's hash", value: twin });
  const conflict = controlPlaneConflict(config);
  const takes = conflict && CONFLICTS[conflict];
  if (takes !== undefined)
    faults.push({ field: "controlPlane", what: "controlPlane", takes, value: config["controlPlane"] });
  return [...faults, ...machineFaults(config)];
}

/** Returns the first error in an untrusted configuration, or undefined. */
export function configError(config: ClusterConfig): string | undefined {
  const [fault] = faultsOf({ ...config }, MAX_WORKERS);
  return fault === undefined ? undefined : faultText(fault);
}

export const faultText = ({ what, takes, known = [], value }: ConfigFault): string =>
  takes === undefined
    ? `unknown field ${what}; expected ${known.join(", ")}`
    : `${what} must be ${takes}, not ${describeInput(value)}`;
