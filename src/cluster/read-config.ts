/** Reads a cluster configuration from untrusted input. */
import { isRecord } from "../shared/data/record";
import { own } from "../shared/data/own";
import type { ClusterConfig } from "./commands";
import { normalizeMachines, type ConfigFault } from "./machine-config";
import { MAX_WORKERS } from "../shared/contracts/machine-spec";
import { faultsOf, fields, EMPTY_CONFIG, DEFAULT_CONFIG } from "./config";

/** Reads a user-written configuration. Missing and invalid fields get their defaults. */
export function readConfig(
  input: unknown,
  maxWorkers = MAX_WORKERS,
): { readonly config: ClusterConfig; readonly faults: readonly ConfigFault[] } {
  if (!isRecord(input)) {
    const fault = { field: "cluster", what: "a configuration", takes: "a mapping", value: input };
    return { config: DEFAULT_CONFIG, faults: input === null ? [] : [fault] };
  }
  const known = [...Object.keys(fields(maxWorkers, false)), "machines"];
  const unknownFields = Object.keys(input).filter((field) => !known.includes(field));
  const machines = normalizeMachines(input["machines"]);
  const defaults = input["empty"] === true ? EMPTY_CONFIG : DEFAULT_CONFIG;
  const config: Record<string, unknown> = { ...defaults, ...roleCounts(machines) };
  for (const field of known) if (own(input, field) !== undefined) config[field] = input[field];
  if (machines !== undefined) config["machines"] = machines;
  const invalid = faultsOf(config, maxWorkers);
  for (const { field } of invalid) {
    if (field === "machines" || field === "empty" || field === "controlPlane") delete config[field];
    else config[field] = own({ ...defaults }, field);
  }
  return {
    config: config as unknown as ClusterConfig,
    faults: [
      ...unknownFields.map((field) => ({ field, what: field, known, value: input[field] })),
      ...invalid,
    ],
  };
}

/** Derives `masters` and `workers` from the listed machines. */
function roleCounts(machines: unknown): { masters?: number; workers?: number } {
  const roles = Array.isArray(machines) ? machines.map((item) => (isRecord(item) ? item["role"] : "")) : [];
  const count = (role: string): number => roles.filter((item) => item === role).length;
  return {
    ...(count("master") > 0 && { masters: count("master") }),
    ...(count("worker") > 0 && { workers: count("worker") }),
  };
}
