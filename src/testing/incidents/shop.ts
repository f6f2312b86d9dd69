/** Opens the incidents of the built-in catalog, and repairs them with shell lines. */
import "../../engine/lazy/whole";
import { checkFailureText, repairMessage } from "../../app/i18n/incident-results";
import { playAttempt, testRepair } from "../../app/incidents/check-repair";
import { setUpIncident, type PreparedIncident } from "../../app/incidents/set-up";
import type {
  Catalog,
  Fault,
  Incident,
  IncidentPart,
  Values,
  Variation,
} from "../../app/lessons/format/incident";
import type { Move } from "../../app/lessons/format/move";
import { readIncident, variantsOf } from "../../app/lessons/format/read-incident";
import { loadBuiltInCatalog } from "../../app/lessons/incidents/built-in";
import { assertDefined } from "../../shared/assert";

export const catalog = await loadBuiltInCatalog("en");

/** The other faults have further applications. */
export const isInShop = ({ application }: Pick<Fault, "application">): boolean =>
  application === catalog.faults[0]?.application;

export const shopFaults = catalog.faults.filter(isInShop);

export const TIERS = ["web", "api", "db"] as const;
export type Tier = (typeof TIERS)[number];

/** The labels of the tests' expectations. `TIER` stands for a Deployment's name. */
export const LABELS = {
  healthy: "Every part of the cluster is healthy",
  served: "The shop serves its users",
  rollout: "After the check restarts TIER, its rollout completes with enough ready pods",
  stable: "After the check replaces its pods, the shop serves its users without errors",
  restarts: "After the check replaces the pods of TIER, their containers keep running",
  chain: "A request passes web, api and db",
  data: "db keeps its data and its persistent volumes",
  password: "db refuses a wrong password",
  secret: "TIER reads its password from a Secret",
  isolated: "Only api can connect to db",
  probes: "TIER keeps working probes",
  init: "api keeps its ServiceAccount and init containers",
  quota: "A quota allows at most 50 pods",
  security: "Pod Security is still enforced",
  workers: "The shop runs on schedulable workers",
  bothWorkers: "Both workers accept the pods of web, api and db",
  placed: "The scheduler places TIER on the workers, without broad tolerations",
  taint: "The master keeps its taint",
  apiServer: "The API server keeps its access control",
  etcd: "etcd keeps its access control",
  kubelet: "The kubelet on worker-1 keeps its access control",
  version: "Version 2.0 of TIER is running",
  resources: "TIER keeps requests and a memory limit that have an effect",
  rights: "api may only read the shop's ConfigMaps",
  services: "The Service TIER works",
  others: "reports keeps running",
  scaling: "Autoscaling of TIER works",
  everyRequest: "Every request to the shop succeeds, not only some",
  kubectl: "kubectl can list the cluster's nodes",
} as const;

export const forTier = (label: string, tier: Tier): string => label.replace("TIER", tier);

/** Each combination of a fault's values, in an application that is not varied. */
export const variantsIn = (source: Catalog, faults = source.faults): readonly Incident[] =>
  faults.flatMap(variantsOf).map((variant) => readIncident(source, variant));

export const partOf = ({ parts }: Incident): IncidentPart =>
  assertDefined(parts[0], "an incident has a part");

/** @param values by default, the first of each name */
export function variantOf(id: string, values: Values = {}): Incident {
  const faults = catalog.faults.filter((one) => one.id === id);
  const found = variantsIn(catalog, faults).find((incident) =>
    Object.entries(values).every(([name, value]) => partOf(incident).values[name] === value),
  );
  return assertDefined(found, `the fault ${id} has no such variant`);
}

/**
 * A fault's first variant, with harmless changes. Those that can follow the fault do.
 * @param changes their indexes; by default, all
 */
export function withChanges(id: string, changes?: readonly number[]): Incident {
  const fault = assertDefined(
    catalog.faults.find((one) => one.id === id),
    `there is no fault ${id}`,
  );
  const variation: Variation = {
    changes: changes ?? [...fault.application.plain.changes.keys()],
    choices: [],
    earlyCount: 0,
    vagueSymptom: undefined,
    suspect: undefined,
  };
  return readIncident(catalog, { variation, entry: fault, members: [{ fault, choices: [] }] });
}

export async function prepare(incident: Incident): Promise<PreparedIncident> {
  const setup = await setUpIncident(incident, {});
  if (!setup.ok) throw new Error(checkFailureText(incident, setup.error));
  return setup.value;
}

export const typed = (...lines: readonly string[]): readonly Move[] =>
  lines.map((line) => ({ kind: "typed", line }));

export const solutionOf = ({ solution }: Incident): readonly Move[] => solution.map(({ move }) => move);

export interface Verdict {
  /** As a student sees it; "" if the repair has passed. */
  readonly label: string;
  readonly details: string;
}

/** @throws if a move fails */
export async function verdictAfter(
  prepared: PreparedIncident,
  incident: Incident,
  moves: readonly Move[],
): Promise<Verdict> {
  prepared.limit.begin("replay");
  const attempt = await playAttempt(prepared, incident, { kind: "moves", moves });
  if (attempt.failure) throw new Error(checkFailureText(incident, attempt.failure));
  const failure = await testRepair(prepared, incident);
  if (!failure) return { label: "", details: "" };
  return { label: repairMessage(incident, failure), details: checkFailureText(incident, failure) };
}
