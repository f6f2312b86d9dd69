/** Chooses a machine size at which no pod lacks resources, wherever the scheduler has put the others. */
import { competitorsOf, eligibleFor } from "./cluster-size";
import { sumOf, type Amounts, type Demand } from "./demands";
import type { Worker } from "./node-labels";
import { affinityTerms, conflictKeys, conflicts, hardSpreads } from "./placement-rules";

/** The largest machine that a cluster configuration allows. A pod that requests more remains a finding. */
const MAX_SIZE: Amounts = new Map([
  ["cpu", 1024 * 1000],
  ["memory", 64 * 1024 ** 4],
]);

export interface MachineSize {
  readonly capacity: Amounts;
  /** The allocatable resources minus system pods and DaemonSets; negative if those do not fit. */
  readonly free: Amounts;
}

const limitOf = (name: string): number => MAX_SIZE.get(name) ?? Number.MAX_SAFE_INTEGER;

/** Bytes and devices are rounded to a power of two, which prints as a short quantity. */
const doubled = (name: string, amount: number): number =>
  (name === "cpu" ? 2 * amount : 2 ** Math.round(Math.log2(amount) + 1)) || 1;

export const fitsLargestMachine = ({ requests }: Demand): boolean =>
  [...requests].every(([name, amount]) => amount < limitOf(name));

/** Doubles the scarcest resource until everything fits. @returns the capacities that had to grow */
export function growMachines(
  machines: readonly Worker[],
  demands: readonly Demand[],
  size: MachineSize,
): Amounts {
  const grown = new Map<string, number>();
  const capacityOf = (name: string): number => grown.get(name) ?? size.capacity.get(name) ?? 0;
  const freeOf = (name: string): number =>
    (size.free.get(name) ?? 0) + capacityOf(name) - (size.capacity.get(name) ?? 0);
  // The address range of a node limits its number of pods.
  const canGrow = (name: string): boolean => name !== "pods" && capacityOf(name) < limitOf(name);
  const grow = (name: string): void =>
    void grown.set(name, Math.min(limitOf(name), doubled(name, capacityOf(name))));
  for (const name of size.free.keys()) while (freeOf(name) < 0 && canGrow(name)) grow(name);
  for (const placement of demands.flatMap((demand) => placementsOf(demand, demands, machines)))
    for (;;) {
      const blocked = [...placement.requests.keys()]
        .filter(canGrow)
        .map((name) => ({ name, count: blockedMachines(placement, name, freeOf(name)) }))
        .toSorted((a, b) => b.count - a.count);
      if (blocked[0] === undefined || sumOf(blocked, ({ count }) => count) < placement.candidates) break;
      grow(blocked[0].name);
    }
  return grown;
}

/** One pod that has to be scheduled after all others. */
interface Placement {
  readonly requests: Amounts;
  /** The minimum number of machines that the pod's scheduling rules allow. */
  readonly candidates: number;
  /** The other pods that can run on the candidate machines. */
  readonly others: readonly Pick<Demand, "requests" | "replicas">[];
}

/** The two worst cases: a replacement while one machine is unavailable, and the last surge pod of a rollout. */
function placementsOf(
  demand: Demand,
  demands: readonly Demand[],
  machines: readonly Worker[],
): readonly Placement[] {
  const { spec, requests, surge, isDaemon } = demand;
  const eligible = eligibleFor(demand, machines).length;
  if (isDaemon || eligible === 0) return [];
  const competitors = competitorsOf(demand, demands, machines);
  const keys = conflictKeys(competitors).filter((key) => machines.every(({ labels }) => key in labels));
  const areExclusive = (a: Demand, b: Demand): boolean => keys.some((key) => conflicts(a, b, key));
  const compatible = competitors.filter((other) => !areExclusive(demand, other));
  const isRestricted =
    hardSpreads(spec).length + affinityTerms(spec).length > 0 || compatible.length < competitors.length;
  const placement = (available: number, extra: number): Placement => {
    const candidates = isRestricted ? 1 : Math.max(1, available);
    const others = compatible.map((other) => {
      const replicas = other.replicas + (other === demand ? extra - 1 : 0);
      const isOnePerNode = areExclusive(other, other);
      return { requests: other.requests, replicas: isOnePerNode ? Math.min(replicas, candidates) : replicas };
    });
    return { requests, candidates, others };
  };
  return [placement(eligible - 1, 0), placement(eligible, surge)];
}

/** An upper bound on the machines where the other pods can leave too little of a resource. */
function blockedMachines({ requests, candidates, others }: Placement, name: string, free: number): number {
  const request = requests.get(name) ?? 0;
  if (request <= 0) return 0;
  if (request > free) return candidates;
  const users = others.filter((other) => (other.requests.get(name) ?? 0) > 0);
  const load = sumOf(users, (other) => other.replicas * (other.requests.get(name) ?? 0));
  const pods = sumOf(users, ({ replicas }) => replicas);
  return Math.min(pods, Math.floor(load / (free - request + 1)));
}
