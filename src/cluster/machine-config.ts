/** Normalizes and validates the `machines` of a cluster configuration. */
import { isRecord } from "../shared/data/record";
import type { MachineSpec } from "../shared/contracts/machine-spec";
import { milliValue, quantityProblem } from "../kubernetes/api/notation/quantity";
import { isDns1123Subdomain, isLabelValue, isQualifiedName } from "../kubernetes/api/validation/names";

export const integer = (min: number, max: number): FieldRule => ({
  takes: `an integer from ${min} to ${max}`,
  fits: (value) => typeof value === "number" && Number.isInteger(value) && value >= min && value <= max,
});

const GIB = 1024 * 1024 * 1024;
/** The names of the hosts outside the cluster. */
const RESERVED_NAMES = ["load-balancer", "cloud", "workstation", "users"];
const EFFECTS = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

/** A validation error in a configuration. */
export interface ConfigFault {
  /** The top-level field that contains the error. */
  readonly field: string;
  /** The subject of the message, such as `masters` or `cpu of machine gpu-1`. */
  readonly what: string;
  readonly value: unknown;
  /** Describes the valid values. Undefined for an unknown field; `known` then lists the valid fields. */
  readonly takes?: string;
  readonly known?: readonly string[];
}

/** A field's valid values, as a description and a predicate. */
export interface FieldRule {
  readonly takes: string;
  readonly fits: (value: unknown) => boolean;
}

const isText = (value: unknown): value is string => typeof value === "string";
const isZone = (value: unknown): boolean => isText(value) && value !== "" && isLabelValue(value).length === 0;

const amount = (takes: string, min: number, max: number): FieldRule => ({
  takes,
  fits: (value) =>
    isText(value) &&
    quantityProblem(value) === undefined &&
    milliValue(value) >= min * 1000 &&
    milliValue(value) <= max * 1000,
});

const table = (value: unknown, fits: (key: string, text: string) => boolean): boolean =>
  isRecord(value) &&
  Object.entries(value).every(
    ([key, text]) => isText(text) && isQualifiedName(key).length === 0 && fits(key, text),
  );

const isTaint = (value: unknown): boolean => {
  if (!isRecord(value)) return false;
  const { key, value: text = "", effect, ...others } = value;
  const isNamed = isText(key) && isQualifiedName(key).length === 0;
  const isWhole = isText(text) && isLabelValue(text).length === 0 && EFFECTS.includes(effect as string);
  return isNamed && isWhole && Object.keys(others).length === 0;
};

const FIELDS: Readonly<Record<keyof MachineSpec, FieldRule>> = {
  name: {
    takes: `a name like gpu-1: up to 63 of a-z, 0-9, "-" and ".", and not ${RESERVED_NAMES.join(", ")}`,
    fits: (value) =>
      isText(value) &&
      value.length <= 63 &&
      isDns1123Subdomain(value, false).length === 0 &&
      !RESERVED_NAMES.includes(value),
  },
  role: { takes: "master or worker", fits: (value) => value === "master" || value === "worker" },
  cpu: amount("a quantity like 2 or 1500m, from 1 to 1024", 1, 1024),
  memory: amount("a quantity like 16Gi, from 1Gi to 64Ti", GIB, 64 * 1024 * GIB),
  pods: integer(1, 1000),
  zone: { takes: "a name like zone-a", fits: isZone },
  labels: {
    takes: "labels of Kubernetes",
    fits: (value) => table(value, (_, text) => isLabelValue(text).length === 0),
  },
  taints: {
    takes: `a list, each with key, effect (${EFFECTS.join(", ")}) and optional value`,
    fits: (value) => Array.isArray(value) && value.every(isTaint),
  },
  resources: {
    takes: "integers keyed by names like nvidia.com/gpu",
    fits: (value) => table(value, (key, text) => key.includes("/") && /^\d{1,9}$/.test(text)),
  },
};
const KNOWN = Object.keys(FIELDS) as (keyof MachineSpec)[];

/** Converts numbers to strings where strings are expected, and defaults the role to worker. */
export function normalizeMachines(input: unknown): unknown {
  return Array.isArray(input) ? input.map(normalizeMachine) : input;
}

function normalizeMachine(input: unknown): unknown {
  if (!isRecord(input)) return input;
  const machine: Record<string, unknown> = { role: "worker", ...input };
  for (const field of ["name", "cpu", "memory", "zone"])
    if (field in machine) machine[field] = plainText(machine[field]);
  for (const field of ["labels", "resources"])
    if (isRecord(machine[field])) machine[field] = plainTexts(machine[field]);
  return machine;
}

const plainText = (value: unknown): unknown =>
  typeof value === "number" || typeof value === "boolean" ? String(value) : value;

const plainTexts = (record: Readonly<Record<string, unknown>>): Record<string, unknown> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, plainText(value)]));

/** Validates a configuration's machines. If any machine of a role is listed, all of that role must be. */
export function machineFaults(config: Readonly<Record<string, unknown>>): readonly ConfigFault[] {
  const { machines } = config;
  if (machines === undefined) return [];
  const fault = (what: string, value: unknown, takes: string): ConfigFault => ({
    field: "machines",
    what,
    value,
    takes,
  });
  if (!Array.isArray(machines) || !machines.every(isRecord))
    return [fault("machines", machines, "a list of machines, each with a name")];
  const faults: ConfigFault[] = [];
  const names = new Set<unknown>();
  for (const [i, machine] of machines.entries()) {
    const { name } = machine;
    const label = isText(name) && FIELDS.name.fits(name) ? name : String(i + 1);
    for (const field of Object.keys(machine))
      if (!KNOWN.some((item) => item === field))
        faults.push({
          field: "machines",
          what: `${field} of machine ${label}`,
          known: KNOWN,
          value: machine,
        });
    for (const field of KNOWN)
      if (
        (machine[field] !== undefined || field === "name" || field === "role") &&
        !FIELDS[field].fits(machine[field])
      )
        faults.push(fault(`${field} of machine ${label}`, machine[field], FIELDS[field].takes));
    // Unlisted machines are named `master-N` and `worker-N`, so these names could collide.
    const [impliedRole] = /^(?:master|worker)(?=-\d+$)/.exec(label) ?? [];
    if (
      impliedRole !== undefined &&
      impliedRole !== machine["role"] &&
      !machines.some(({ role }) => role === impliedRole)
    )
      faults.push(fault(`name of machine ${label}`, name, `unused by any ${label.slice(0, 6)}`));
    if (names.has(name)) faults.push(fault(`name of machine ${i + 1}`, name, "unique"));
    names.add(name);
  }
  for (const role of ["master", "worker"]) {
    const count = machines.filter((item) => item["role"] === role).length;
    if (count > 0 && config[`${role}s`] !== count)
      faults.push(fault(`${role}s`, config[`${role}s`], `${count}, to match the machines`));
  }
  return faults;
}
