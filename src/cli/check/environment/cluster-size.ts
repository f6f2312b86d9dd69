/** Chooses the number of workers and zones, so that every pod can be scheduled while one worker is unavailable. */
import { sumOf, type Amounts, type Demand } from "./demands";
import { cloneWorker, isEligible, requiredLabels, withLabels, type Worker } from "./node-labels";
import {
  affinityTerms,
  conflictKeys,
  conflicts,
  hardSpreads,
  HOSTNAME,
  REGION,
  selects,
  ZONE,
  type Spread,
} from "./placement-rules";

/** Each worker adds two scenarios, so a larger cluster has to be requested with `--workers`. */
export const MAX_WORKERS = 60;
/** Beyond this number, resource requests get larger machines instead of more. */
const MAX_WORKERS_FOR_REQUESTS = 30;

/** The workloads that can be scheduled on one of the same workers, including this one. */
export function competitorsOf(
  demand: Demand,
  demands: readonly Demand[],
  workers: readonly Worker[],
): readonly Demand[] {
  const eligible = eligibleFor(demand, workers);
  return demands.filter((other) => !other.isDaemon && eligibleFor(other, eligible).length > 0);
}

export const eligibleFor = ({ spec }: Demand, workers: readonly Worker[]): readonly Worker[] =>
  workers.filter((worker) => isEligible(spec, worker));

const domainsOf = (demand: Demand, workers: readonly Worker[], key: string): readonly string[] => [
  ...new Set(eligibleFor(demand, workers).flatMap(({ labels }) => labels[key] ?? [])),
];

/** @param free the resources of a default worker that are left beside its system pods and DaemonSets */
export function addWorkers(
  initial: readonly Worker[],
  demands: readonly Demand[],
  free: Amounts,
): readonly Worker[] {
  const workers = [...initial];
  const groups = demands
    .filter(({ isDaemon }) => !isDaemon)
    .map((demand) => ({ demand, competitors: competitorsOf(demand, demands, initial) }));
  // Zones come first: their workers also count towards the later steps.
  for (const { demand, competitors } of groups)
    for (const key of topologyKeys(demand, competitors))
      addDomains(workers, demand, key, domainsNeeded(demand, competitors, key));
  for (const { demand, competitors } of groups)
    for (const key of topologyKeys(demand, competitors)) {
      const domains = domainsOf(demand, workers, key);
      const count = workersPerDomain(demand, competitors, key, domains.length);
      for (const domain of domains) fill(workers, demand, count, ({ labels }) => labels[key] === domain);
    }
  for (const { demand, competitors } of groups) {
    const pool = eligibleFor(demand, initial);
    const confined = competitors.filter((other) =>
      eligibleFor(other, initial).every((worker) => pool.includes(worker)),
    );
    const forRequests = Math.ceil(sumOf(confined, (other) => workersFilledBy(other, free))) + 1;
    fill(workers, demand, domainsNeeded(demand, competitors, HOSTNAME));
    fill(workers, demand, Math.min(forRequests, MAX_WORKERS_FOR_REQUESTS));
  }
  return workers;
}

/** The keys, other than the hostname, that can restrict a workload's placement. */
function topologyKeys({ spec }: Demand, competitors: readonly Demand[]): readonly string[] {
  const own = [...hardSpreads(spec), ...affinityTerms(spec)].map(({ topologyKey }) => topologyKey);
  return [...new Set([...own, ...conflictKeys(competitors)])].filter((key) => key !== HOSTNAME);
}

const spreadsBy = ({ spec }: Demand, key: string): readonly Spread[] =>
  hardSpreads(spec).filter(({ topologyKey }) => topologyKey === key);

/** An unavailable domain still counts as empty, which limits every other domain to `maxSkew` pods. */
function domainsForSkew(spread: Spread, demand: Demand, competitors: readonly Demand[]): number {
  if (spread.nodeTaintsPolicy === "Honor") return (spread.minDomains ?? 0) + 1;
  const pods = sumOf(competitors, (other) => (selects(spread, demand, other) ? other.replicas : 0));
  return Math.ceil(pods / (spread.maxSkew || 1)) + 1;
}

/** One domain for each conflicting pod, one for the pod itself, and a spare for a replacement or a surge pod. */
function domainsNeeded(demand: Demand, competitors: readonly Demand[], key: string): number {
  const conflicting = competitors.filter((other) => conflicts(demand, other, key));
  const occupied = sumOf(conflicting, (other) => other.replicas - Number(other === demand));
  const forSpreads = spreadsBy(demand, key).map((spread) =>
    key === HOSTNAME ? domainsForSkew(spread, demand, competitors) : (spread.minDomains ?? 0),
  );
  return Math.max(conflicting.length > 0 ? occupied + 2 : 0, ...forSpreads);
}

/** A pod that has to stay in its zone needs a spare worker in that zone. */
function workersPerDomain(
  demand: Demand,
  competitors: readonly Demand[],
  key: string,
  domains: number,
): number {
  const hosts = Math.max(2, domainsNeeded(demand, competitors, HOSTNAME));
  if (affinityTerms(demand.spec).some(({ topologyKey }) => topologyKey === key)) return hosts;
  const isConfined =
    domains < domainsNeeded(demand, competitors, key) ||
    spreadsBy(demand, key).some(
      (spread) => domains < Math.max(hosts, domainsForSkew(spread, demand, competitors)),
    );
  return isConfined ? Math.ceil((hosts - 1) / domains) + 1 : 1;
}

/** The number of workers that the replicas fill; zero if one pod exceeds a default worker. */
function workersFilledBy({ requests, replicas }: Demand, free: Amounts): number {
  const fits = [...requests].flatMap(([name, amount]) => (amount > 0 ? (free.get(name) ?? 0) / amount : []));
  const podsPerWorker = Math.floor(Math.min(...fits));
  return podsPerWorker > 0 ? replicas / podsPerWorker : 0;
}

/** Clones the eligible workers in turn until there are `count`. Pods that are pinned by name gain none. */
function fill(
  workers: Worker[],
  demand: Demand,
  count: number,
  isInScope: (worker: Worker) => boolean = () => true,
): void {
  const models = eligibleFor(demand, workers).filter(isInScope);
  for (let i = models.length; i < count && workers.length < MAX_WORKERS; i++) {
    const model = models[i % models.length];
    const added = model && cloneWorker(model, workers);
    if (added === undefined || !isEligible(demand.spec, added)) return;
    workers.push(added);
  }
}

/** Adds zones, regions or custom domains, with one worker each, as far as the node affinity allows. */
function addDomains(workers: Worker[], demand: Demand, key: string, count: number): void {
  const [model] = eligibleFor(demand, workers);
  if (model?.labels[key] === undefined || !(key === ZONE || key === REGION || key in model.generated)) return;
  const prefix = key.split("/").at(-1);
  const names = Array.from(
    { length: MAX_WORKERS },
    (_, i) => `${prefix}-${i < 26 ? (i + 10).toString(36) : i + 1}`,
  );
  for (const name of [...(requiredLabels(demand.spec).get(key) ?? []), ...names]) {
    const domains = domainsOf(demand, workers, key);
    if (domains.length >= count || workers.length >= MAX_WORKERS) return;
    const added = withLabels(cloneWorker(model, workers), { [key]: name });
    if (!domains.includes(name) && isEligible(demand.spec, added)) workers.push(added);
  }
}
