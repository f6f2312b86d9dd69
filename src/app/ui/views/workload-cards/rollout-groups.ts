/** Groups the pods of a rollout by what tells them apart: their version, or else their revision. */
import { text } from "../../../i18n/text";
import type { PodView, WorkloadView } from "../../../worker/protocol/protocol";

export interface RolloutGroup {
  readonly label: string;
  readonly isNew: boolean;
  readonly pods: readonly PodView[];
}

/** The old groups, and last the new one, which may be empty. Terminating pods no longer count. */
export function rolloutGroupsOf(
  { version }: WorkloadView,
  pods: readonly PodView[],
): readonly RolloutGroup[] {
  const old = pods.filter(({ revision }) => revision === "old");
  const byVersion = version !== undefined && old.every((pod) => pod.isRevisionInVersion);
  const { short } = text.revisions;
  const isCounted = ({ look, phase }: PodView): boolean => look !== "terminating" && phase !== "Failed";
  const groups = Map.groupBy(
    old.toSorted((a, b) => (a.version?.rank ?? 0) - (b.version?.rank ?? 0)),
    (pod) => (byVersion && pod.version?.label) || short.old,
  );
  // The last old group stays while its pods terminate, so that the line still says what is replaced.
  const replaced = [...groups].filter(([, own], at) => at === groups.size - 1 || own.some(isCounted));
  const current = pods.filter((pod) => pod.revision !== "old" && isCounted(pod));
  return [
    ...replaced.map(([label, own]) => ({ label, isNew: false, pods: own.filter(isCounted) })),
    {
      label: byVersion ? version.label : short.new,
      isNew: true,
      pods: current.toSorted((a, b) => Number(b.look === "ready") - Number(a.look === "ready")),
    },
  ];
}
