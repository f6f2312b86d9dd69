/** What has no pod here: no future says anything of it. */
import { because } from "../../scene/why/reasons";
import { workloadOf } from "../../scene/workload-views";
import { compileLabelSelector } from "../../sim/api/requests/selector";
import type { Recorded } from "../../sim/cluster/recorded";
import { reasonText } from "../../ui/i18n/why";
import type { Trouble } from "./arrival";

/** Kinds whose pods are there all the time. */
const KEEPERS = /^(?:Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController)\//;
const ERRANDS = /^(?:Pod|Job|CronJob)\//;

/** @returns those of the workloads that keep no pod, and whether anything else has one */
export function idleOf(
  recorded: Recorded,
  ids: readonly string[],
): { readonly idle: readonly string[]; readonly isEmpty: boolean } {
  const busy = new Set([...recorded.pods.values()].map((pod) => workloadOf(recorded, pod)));
  return {
    idle: ids.filter((id) => KEEPERS.test(id) && !busy.has(id)),
    isEmpty: !ids.some((id) => busy.has(id) || ERRANDS.test(id)),
  };
}

/** Budgets that are about no pod, nor about any that a workload may make later. */
export function vainBudgets(recorded: Recorded, ids: readonly string[]): readonly Trouble[] {
  const { deployments, statefulSets, daemonSets, jobs, pods, podDisruptionBudgets } = recorded;
  const makers = [
    ...deployments.values(),
    ...statefulSets.values(),
    ...daemonSets.values(),
    ...jobs.values(),
  ];
  const described = [
    ...[...pods.values()].map(({ metadata }) => metadata),
    ...makers.map(({ metadata: { namespace }, spec }) => ({ ...spec.template.metadata, namespace })),
  ];
  return [...podDisruptionBudgets.values()].flatMap(({ kind, metadata, spec: { selector } }) => {
    const id = `${kind}/${metadata.namespace}/${metadata.name}`;
    if (selector === undefined || !ids.includes(id)) return [];
    const selects = compileLabelSelector(selector);
    if (
      described.some(({ namespace, labels }) => namespace === metadata.namespace && selects.matches(labels))
    )
      return [];
    const wanted = selects.toString();
    return wanted === ""
      ? []
      : [{ id, reasons: [reasonText(because("selects-none", { selector: wanted }))] }];
  });
}
