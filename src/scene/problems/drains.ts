/** Drains that a PodDisruptionBudget blocks. A rejected eviction is not stored, so it is read from the trace. */
import { compileLabelSelector } from "../../kubernetes/api/requests/selector";
import type { Pod, PodDisruptionBudget } from "../../kubernetes/api/types";
import type { Cluster } from "../../cluster/cluster";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { baseName } from "../../shared/text/path";
import { apiCallOf } from "../views/message-view";
import type { ProblemCollector, ProblemInput } from "./input";

/** kubectl retries a rejected eviction after 5 s. */
const RETRY_DELAY = 5 * SECOND;
const RETRY_WINDOW = RETRY_DELAY + 2 * SECOND;
const TOO_MANY_REQUESTS = 429;

/** The recent requests that were rejected with 429, and whose client still runs. */
function rejections({ kernel }: Cluster): { readonly path: string; readonly at: Micros }[] {
  return (kernel.trace.loudSince(kernel.now - RETRY_WINDOW) ?? []).flatMap((message) => {
    const { client, server } = message.exchange?.connection ?? {};
    if (message.kind !== "response" || !client?.alive || baseName(server?.name ?? "") !== "kube-apiserver")
      return [];
    const { request, response } = apiCallOf(message);
    return response.status === TOO_MANY_REQUESTS ? { path: request.path, at: message.sent } : [];
  });
}

/** The time at which a drain repeats an eviction that a budget has rejected. In the past if there is none. */
export function nextEvictionAttempt(cluster: Cluster): Micros {
  const { podDisruptionBudgets, nodes } = cluster.recorded;
  if (podDisruptionBudgets.size === 0 || ![...nodes.values()].some(({ spec }) => spec.unschedulable))
    return 0;
  return (
    (rejections(cluster).findLast(({ path }) => path.includes("/eviction"))?.at ?? -Infinity) + RETRY_DELAY
  );
}

const protects = ({ metadata, spec }: PodDisruptionBudget, pod: Pod): boolean =>
  metadata.namespace === pod.metadata.namespace &&
  pod.metadata.deletionTimestamp === undefined &&
  compileLabelSelector(spec.selector).matches(pod.metadata.labels);

export function addDrainProblems({ cluster, hosts }: ProblemInput, found: ProblemCollector): void {
  const { podDisruptionBudgets, pods } = cluster.recorded;
  const budgets = [...podDisruptionBudgets.values()].filter(({ status }) => status.disruptionsAllowed <= 0);
  const cordoned =
    budgets.length === 0 ? [] : [...hosts.values()].filter(({ node }) => node?.schedulable === false);
  const paths = cordoned.length === 0 ? [] : rejections(cluster).map(({ path }) => path);
  if (paths.length === 0) return;
  const isRejected = ({ metadata: { namespace, name } }: Pod): boolean =>
    paths.some((path) => path.startsWith(`/api/v1/namespaces/${namespace}/pods/${name}/eviction`));
  for (const { id: host } of cordoned) {
    const rejected = [...pods.values()].filter((pod) => pod.spec.nodeName === host && isRejected(pod));
    const budget = budgets.find((one) => rejected.some((pod) => protects(one, pod)));
    if (budget === undefined) continue;
    const { currentHealthy: ready, desiredHealthy: want } = budget.status;
    const values = { host, name: budget.metadata.name, ready, want };
    found.add({ key: "drain-blocked", values, severity: "warning", subject: { kind: "host", id: host } });
  }
}
