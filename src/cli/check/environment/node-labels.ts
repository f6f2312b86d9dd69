/** Gives workers the labels, zones and names that the manifests' pods require. */
import { matchesRequiredNodeAffinity } from "../../../kubernetes/api/objects/node-affinity";
import type { Labels, PodSpec } from "../../../kubernetes/api/types";
import { affinityTerms, hardSpreads, HOSTNAME, REGION, ZONE } from "./placement-rules";

/** Never generated: a label does not change a machine's operating system. */
const OS_LABEL = /^(?:beta\.)?kubernetes\.io\/os$/;
/** Workers in a node pool, as in the default cluster. */
const POOL_SIZE = 3;

export interface Worker {
  /** All labels; `HOSTNAME` is the worker's name. */
  readonly labels: Labels;
  /** The subset that was generated. */
  readonly generated: Labels;
}

export const nameOf = ({ labels }: Worker): string => labels[HOSTNAME] ?? "";

export const isEligible = (spec: PodSpec, worker: Worker): boolean =>
  (!spec.nodeName || spec.nodeName === nameOf(worker)) &&
  matchesRequiredNodeAffinity(spec, {
    metadata: { ...UNSTORED, name: nameOf(worker), labels: worker.labels },
  });

const UNSTORED = { uid: "", resourceVersion: "", creationTimestamp: "" };

/** A worker with the same labels and an unused name. */
export function cloneWorker({ labels, generated }: Worker, all: readonly Worker[]): Worker {
  const names = new Set(all.map(nameOf));
  let number = all.length + 1;
  while (names.has(`worker-${number}`)) number++;
  const { [HOSTNAME]: _, ...shared } = generated;
  return { labels: { ...labels, [HOSTNAME]: `worker-${number}` }, generated: shared };
}

export const withLabels = ({ labels, generated }: Worker, more: Labels): Worker => ({
  labels: { ...labels, ...more },
  generated: { ...generated, ...more },
});

/** The node labels that a pod requires, each with its accepted values; an empty list accepts any. */
export function requiredLabels({
  nodeName,
  nodeSelector = {},
  affinity,
}: PodSpec): ReadonlyMap<string, readonly string[]> {
  const [term] =
    affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const byName = (term?.matchFields ?? []).map((field) => ({ ...field, key: HOSTNAME }));
  const wanted = new Map<string, readonly string[]>();
  for (const { key, operator, values = [] } of [...(term?.matchExpressions ?? []), ...byName]) {
    if (operator === "In") wanted.set(key, values);
    if (operator === "Exists" && !wanted.has(key)) wanted.set(key, []);
    if (operator === "Gt") wanted.set(key, [String(Number(values[0]) + 1)]);
    if (operator === "Lt") wanted.set(key, [String(Number(values[0]) - 1)]);
  }
  for (const [key, value] of Object.entries(nodeSelector)) wanted.set(key, [value]);
  if (nodeName) wanted.set(HOSTNAME, [nodeName]);
  return wanted;
}

/** Adds the labels that the pod requires. `turn` rotates through the accepted values. */
function labelFor(worker: Worker, spec: PodSpec, turn: number): Worker {
  const missing = [...requiredLabels(spec)].flatMap(([key, values]): [string, string][] => {
    const has = worker.labels[key];
    const matches = has !== undefined && (values.length === 0 || values.includes(has));
    return matches || OS_LABEL.test(key) ? [] : [[key, values[turn % values.length] ?? "true"]];
  });
  return withLabels(worker, Object.fromEntries(missing));
}

/** Topology keys to generate, such as racks. Any other Kubernetes key that no node has is a typo. */
const customTopologyKeys = (spec: PodSpec): readonly string[] =>
  [...hardSpreads(spec), ...affinityTerms(spec)]
    .map(({ topologyKey }) => topologyKey)
    .filter((key) => key === REGION || (Boolean(key) && !/(?:kubernetes|k8s)\.io/.test(key)));

/** @param mayGrow mutually exclusive pools get workers of their own, instead of dividing the default ones */
export function labelWorkers(
  defaults: readonly Worker[],
  specs: readonly PodSpec[],
  mayGrow: boolean,
): readonly Worker[] {
  const workers = [...defaults];
  const unschedulable = specs.filter((spec) => !defaults.some((worker) => isEligible(spec, worker)));
  const placed = specs.filter((spec) => !unschedulable.includes(spec));
  const distinctValues = (key: string): number =>
    new Set(unschedulable.flatMap((one) => requiredLabels(one).get(key)?.[0] ?? [])).size;
  for (const spec of unschedulable) {
    const wanted = requiredLabels(spec);
    const count = (): number => workers.filter((worker) => isEligible(spec, worker)).length;
    const matches = (next: Worker, old?: Worker): boolean =>
      isEligible(spec, next) && !workers.some((other) => other !== old && nameOf(other) === nameOf(next));
    // The cluster keeps three zones.
    const ofZones = (wanted.get(ZONE)?.length || POOL_SIZE) / POOL_SIZE;
    const share = Math.min(ofZones, mayGrow ? 1 : 1 / Math.max(1, ...[...wanted.keys()].map(distinctValues)));
    for (const [i, old] of workers.entries()) {
      if (count() >= Math.max(1, Math.floor(defaults.length * share))) break;
      const next = labelFor(old, spec, count());
      const displaced = placed.filter((other) => isEligible(other, old) && !isEligible(other, next));
      const haveAlternatives = displaced.every(
        (other) => workers.filter((one) => isEligible(other, one)).length > count() + 1,
      );
      if (matches(next, old) && (displaced.length === 0 || (!mayGrow && haveAlternatives))) workers[i] = next;
    }
    for (const model of mayGrow ? defaults : []) {
      const next = labelFor(cloneWorker(model, workers), spec, count());
      if (count() < POOL_SIZE && matches(next)) workers.push(next);
    }
    placed.push(spec);
  }
  const domains = specs.flatMap(customTopologyKeys);
  return workers.map((worker, i) => {
    const missing = domains.filter((key) => worker.labels[key] === undefined);
    return withLabels(worker, Object.fromEntries(missing.map((key) => [key, String((i % POOL_SIZE) + 1)])));
  });
}
