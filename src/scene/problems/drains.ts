/** Drains that wait. Neither a drain nor a rejected eviction is stored, so both are read from the trace. */
import { compileLabelSelector } from "../../kubernetes/api/requests/selector";
import { conditionHolds } from "../../kubernetes/api/objects/meta";
import type { Node, Pod, PodDisruptionBudget } from "../../kubernetes/api/types";
import type { Cluster } from "../../cluster/cluster";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { baseName } from "../../shared/text/path";
import { parseTime } from "../../shared/time/time";
import type { ProblemValues } from "../model/problems";
import { apiCallOf } from "../views/message-view";
import type { ProblemCollector, ProblemInput } from "./input";

/** kubectl retries a rejected eviction after 5 s. */
const RETRY_DELAY = 5 * SECOND;
const RETRY_WINDOW = RETRY_DELAY + 2 * SECOND;
const TOO_MANY_REQUESTS = 429;
/** A drain reads each evicted pod once a second. No other command reads one this often within `RETRY_WINDOW`. */
const MIN_POLLS = 4;
/** A kubelet that works has removed a pod this long after its grace period. */
const REMOVAL_DELAY = 5 * SECOND;

interface Call {
  readonly client: object;
  readonly method: string;
  readonly path: string;
  readonly status: number | undefined;
  readonly at: Micros;
}

/** The recent requests to an API server whose client still runs. */
function recentCalls({ kernel }: Cluster): Call[] {
  return (kernel.trace.loudSince(kernel.now - RETRY_WINDOW) ?? []).flatMap((message) => {
    const { client, server } = message.exchange?.connection ?? {};
    if (message.kind !== "response" || !client?.alive || baseName(server?.name ?? "") !== "kube-apiserver")
      return [];
    const { request, response } = apiCallOf(message);
    return { client, method: request.method, path: request.path, status: response.status, at: message.sent };
  });
}

const isRejectedEviction = ({ status, path }: Call): boolean =>
  status === TOO_MANY_REQUESTS && path.includes("/eviction");

/** The time at which a drain repeats an eviction that a budget has rejected. In the past if there is none. */
export function nextEvictionAttempt(cluster: Cluster): Micros {
  const { podDisruptionBudgets, nodes } = cluster.recorded;
  if (podDisruptionBudgets.size === 0 || ![...nodes.values()].some(({ spec }) => spec.unschedulable))
    return 0;
  return (recentCalls(cluster).findLast(isRejectedEviction)?.at ?? -Infinity) + RETRY_DELAY;
}

const protects = ({ metadata, spec }: PodDisruptionBudget, pod: Pod): boolean =>
  metadata.namespace === pod.metadata.namespace &&
  pod.metadata.deletionTimestamp === undefined &&
  compileLabelSelector(spec.selector).matches(pod.metadata.labels);

const pathOf = ({ metadata: { namespace, name } }: Pod): string =>
  `/api/v1/namespaces/${namespace}/pods/${name}`;

const podsOn = ({ recorded }: Cluster, { metadata }: Node): Pod[] =>
  [...recorded.pods.values()].filter(({ spec }) => spec.nodeName === metadata.name);

/** The budget that rejects the evictions of a running drain. */
export function blockingBudget(cluster: Cluster, node: Node): PodDisruptionBudget | undefined {
  if (!node.spec.unschedulable) return undefined;
  const all = [...cluster.recorded.podDisruptionBudgets.values()];
  const budgets = all.filter(({ status }) => status.disruptionsAllowed <= 0);
  const calls = budgets.length === 0 ? [] : recentCalls(cluster).filter(isRejectedEviction);
  if (calls.length === 0) return undefined;
  const rejected = podsOn(cluster, node).filter((pod) =>
    calls.some(({ path }) => path.startsWith(`${pathOf(pod)}/eviction`)),
  );
  return budgets.find((one) => rejected.some((pod) => protects(one, pod)));
}

export const blockedDrain = (
  host: string,
  { metadata, status }: PodDisruptionBudget,
): ProblemValues["drain-blocked"] => ({
  host,
  name: metadata.name,
  ready: status.currentHealthy,
  want: status.desiredHealthy,
});

/** The terminating pods that a running drain waits for, and that do not go away by themselves. */
export function waitingDrain(cluster: Cluster, node: Node): ProblemValues["drain-waits"] | undefined {
  if (!node.spec.unschedulable) return undefined;
  const isReady = conditionHolds(node.status.conditions, "Ready");
  const stuck = podsOn(cluster, node).filter(
    ({ metadata: { deletionTimestamp } }) =>
      deletionTimestamp && (!isReady || cluster.kernel.now > parseTime(deletionTimestamp) + REMOVAL_DELAY),
  );
  const reads = stuck.length === 0 ? [] : recentCalls(cluster).filter(({ method }) => method === "GET");
  const byClient = [...Map.groupBy(reads, ({ client }) => client).values()];
  const awaited = stuck.filter((pod) =>
    byClient.some((calls) => calls.filter(({ path }) => path === pathOf(pod)).length >= MIN_POLLS),
  );
  if (awaited.length === 0) return undefined;
  // The kubelet confirms by deleting the pod without a grace period.
  const isConfirmed = awaited.every(({ metadata }) => metadata.deletionGracePeriodSeconds === 0);
  const finalizers = [...new Set(awaited.flatMap(({ metadata }) => metadata.finalizers ?? []))];
  return { host: node.metadata.name, count: awaited.length, ...(isConfirmed && { finalizers }) };
}

export function addDrainProblems({ cluster }: ProblemInput, found: ProblemCollector): void {
  for (const node of cluster.recorded.nodes.values()) {
    const [budget, values] = [blockingBudget(cluster, node), waitingDrain(cluster, node)];
    const id = node.metadata.name;
    const details = { severity: "warning", subject: { kind: "host", id } } as const;
    if (budget) found.add({ key: "drain-blocked", values: blockedDrain(id, budget), ...details });
    if (values) found.add({ key: "drain-waits", values, ...details });
  }
}
