/** Labels, zones and names of nodes that pods ask for: the owner's cluster has them. */
import { matchesRequiredNodeAffinity } from "../../sim/api/objects/node-affinity";
import type { Labels, PodSpec } from "../../sim/api/types";

export const HOSTNAME = "kubernetes.io/hostname";
export const ZONE = "topology.kubernetes.io/zone";
/** No label makes a machine run another system. */
const SYSTEM = /^(?:beta\.)?kubernetes\.io\/os$/;
/** So many workers has a pool, as the usual cluster has. */
const POOL = 3;

export interface Worker {
  /** All that it has. `HOSTNAME` is its name. */
  readonly labels: Labels;
  /** Those that were made up. */
  readonly made: Labels;
}

export const nameOf = ({ labels }: Worker): string => labels[HOSTNAME] ?? "";

export const suits = (spec: PodSpec, worker: Worker): boolean =>
  (!spec.nodeName || spec.nodeName === nameOf(worker)) &&
  matchesRequiredNodeAffinity(spec, {
    metadata: { ...UNSTORED, name: nameOf(worker), labels: worker.labels },
  });

const UNSTORED = { uid: "", resourceVersion: "", creationTimestamp: "" };

/** One more like this one. */
export function another({ labels, made }: Worker, all: readonly Worker[]): Worker {
  const names = new Set(all.map(nameOf));
  let number = all.length + 1;
  while (names.has(`worker-${number}`)) number++;
  const { [HOSTNAME]: _, ...shared } = made;
  return { labels: { ...labels, [HOSTNAME]: `worker-${number}` }, made: shared };
}

const withLabels = ({ labels, made }: Worker, more: Labels): Worker => ({
  labels: { ...labels, ...more },
  made: { ...made, ...more },
});

/** The labels that it asks for, each with the values that would do. */
function wantedBy({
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

/** The worker with what it lacks for these pods. Of several values, each has its turn. */
function fitted(worker: Worker, spec: PodSpec, turn: number): Worker {
  const lacking = [...wantedBy(spec)].flatMap(([key, values]): [string, string][] => {
    const has = worker.labels[key];
    const isGood = has !== undefined && (values.length === 0 || values.includes(has));
    return isGood || SYSTEM.test(key) ? [] : [[key, values[turn % values.length] ?? "true"]];
  });
  return withLabels(worker, Object.fromEntries(lacking));
}

/** Keys of the owner's own by which pods spread, as racks. One of Kubernetes that no node has is mistyped. */
const domainsOf = ({ topologySpreadConstraints = [], affinity }: PodSpec): readonly string[] =>
  [
    ...topologySpreadConstraints.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === "DoNotSchedule"),
    ...(affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
  ].flatMap(({ topologyKey }) =>
    !topologyKey || /(?:kubernetes|k8s)\.io/.test(topologyKey) ? [] : [topologyKey],
  );

/** @param mayGrow pools that exclude each other get workers of their own; otherwise they share those there are */
export function labelled(
  usual: readonly Worker[],
  specs: readonly PodSpec[],
  mayGrow: boolean,
): readonly Worker[] {
  const workers = [...usual];
  const homeless = specs.filter((spec) => !usual.some((worker) => suits(spec, worker)));
  const placed = specs.filter((spec) => !homeless.includes(spec));
  const rivals = (key: string): number =>
    new Set(homeless.flatMap((one) => wantedBy(one).get(key)?.[0] ?? [])).size;
  for (const spec of homeless) {
    const wanted = wantedBy(spec);
    const count = (): number => workers.filter((worker) => suits(spec, worker)).length;
    const isGood = (next: Worker, old?: Worker): boolean =>
      suits(spec, next) && !workers.some((other) => other !== old && nameOf(other) === nameOf(next));
    // The cluster keeps three zones.
    const ofZones = (wanted.get(ZONE)?.length || POOL) / POOL;
    const share = Math.min(ofZones, mayGrow ? 1 : 1 / Math.max(1, ...[...wanted.keys()].map(rivals)));
    for (const [i, old] of workers.entries()) {
      if (count() >= Math.max(1, Math.floor(usual.length * share))) break;
      const next = fitted(old, spec, count());
      const losers = placed.filter((other) => suits(other, old) && !suits(other, next));
      const haveRoom = losers.every(
        (other) => workers.filter((one) => suits(other, one)).length > count() + 1,
      );
      if (isGood(next, old) && (losers.length === 0 || (!mayGrow && haveRoom))) workers[i] = next;
    }
    for (const like of mayGrow ? usual : []) {
      const next = fitted(another(like, workers), spec, count());
      if (count() < POOL && isGood(next)) workers.push(next);
    }
    placed.push(spec);
  }
  const domains = specs.flatMap(domainsOf);
  return workers.map((worker, i) => {
    const lacking = domains.filter((key) => worker.labels[key] === undefined);
    return withLabels(worker, Object.fromEntries(lacking.map((key) => [key, String((i % POOL) + 1)])));
  });
}
