/** Enough workers for all pods, also while one worker is away. */
import { specRequests } from "../../sim/api/objects/pod-requests";
import { compileLabelSelector } from "../../sim/api/requests/selector";
import type { Container, Labels, PodSpec } from "../../sim/api/types";
import { another, HOSTNAME, suits, type Worker } from "./node-labels";

/** Each worker adds two futures: who needs more has to say so. */
const MAX_WORKERS = 30;

/** Thousandths of a CPU, bytes of memory, and pods. */
export type Capacity = readonly [cpu: number, memory: number, pods: number];

/** The pods of a workload. */
export interface Demand {
  readonly spec: PodSpec;
  readonly labels: Labels | undefined;
  readonly copies: number;
}

/** A limit stands for a request that is left out. */
const requesting = (one: Container): Container => ({
  ...one,
  resources: { requests: { ...one.resources?.limits, ...one.resources?.requests } },
});

export function needOf(spec: PodSpec): Capacity {
  const { cpuMilli, memoryBytes } = specRequests({
    ...spec,
    containers: spec.containers.map(requesting),
    initContainers: (spec.initContainers ?? []).map(requesting),
  });
  return [cpuMilli, memoryBytes, 1];
}

export const less = (room: Capacity, need: Capacity): Capacity => [
  room[0] - need[0],
  room[1] - need[1],
  room[2] - need[2],
];

/** No two of its pods stand on one machine. */
const standsAlone = ({ spec, labels }: Demand): boolean =>
  spec.containers.some(({ ports }) => ports?.some(({ hostPort }) => Boolean(hostPort) || spec.hostNetwork)) ||
  (spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).some(
    ({ topologyKey, labelSelector }) =>
      topologyKey === HOSTNAME &&
      labelSelector !== undefined &&
      compileLabelSelector(labelSelector).matches(labels),
  );

/** @param room what is free on each worker */
export function enlarged(
  given: readonly Worker[],
  demands: readonly Demand[],
  room: Capacity,
): readonly Worker[] {
  const workers = [...given];
  const homesOf = ({ spec }: Demand): readonly Worker[] => workers.filter((one) => suits(spec, one));
  const nextFor = (demand: Demand): Worker | undefined => {
    const kinds = given.map((like) => another(like, workers)).filter((one) => suits(demand.spec, one));
    return workers.length < MAX_WORKERS ? kinds[homesOf(demand).length % kinds.length] : undefined;
  };
  /** The share that is left of what is scarcest. */
  const left = (free: Capacity): number => Math.min(free[0] / room[0], free[1] / room[1], free[2] / room[2]);
  // No number of machines helps a pod that is larger than one. The large ones come last, as they may after a loss.
  const sized = demands
    .map((demand) => ({ ...demand, need: needOf(demand.spec) }))
    .filter(({ need }) => less(room, need).every((amount) => amount >= 0))
    .toSorted((a, b) => left(less(room, b.need)) - left(less(room, a.need)));
  for (const demand of sized.filter((one) => standsAlone(one) && one.copies > homesOf(one).length))
    for (let next = nextFor(demand); next && homesOf(demand).length <= demand.copies; next = nextFor(demand))
      workers.push(next);
  /** Spreads all pods over the others. @returns a worker for the first that finds no room */
  const lackingWithout = (lost: Worker): Worker | undefined => {
    const places = workers.filter((one) => one !== lost).map((worker) => ({ worker, free: room }));
    for (const demand of sized) {
      const homes = places.filter(({ worker }) => suits(demand.spec, worker));
      const after = (free: Capacity): number => left(less(free, demand.need));
      for (let i = 0; i < demand.copies; i++) {
        const [best] = homes.sort((a, b) => after(b.free) - after(a.free));
        if (best === undefined || after(best.free) < 0) {
          const next = best && nextFor(demand);
          if (next !== undefined) return next;
          break;
        }
        best.free = less(best.free, demand.need);
      }
    }
    return undefined;
  };
  for (const lost of given)
    for (let next = lackingWithout(lost); next; next = lackingWithout(lost)) workers.push(next);
  return workers;
}
