/** An etcd member's role, and its own copy of a value. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { text } from "../../../../i18n/text";
import type { HostView } from "../../../../worker/protocol/protocol";
import { isScalable } from "../../../core/actions/requests";
import { Crown } from "../../../core/components/glyphs";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useHighlight } from "../../selection/use-highlight";
import { useFocusedWorkload } from "../../shared/focused-workload";
import { useTruth } from "../../shared/use-scene";
import type { MemberState } from "./masters-state";
import { stepEntryOn } from "./step-entry";

interface RoleProps {
  readonly member: MemberState;
  readonly learner: HostView["learner"];
}

/** The card of a machine that is off says so itself, a stopped member has its button, and following is normal. */
export function MemberRole({ member: { role, problem, progress }, learner }: RoleProps): ReactNode {
  if (problem === "no-power" || problem === "stopped" || role === "down") return null;
  const state = problem ?? progress ?? role;
  if (state === "follower") return null;
  return (
    <span className="etcd-role" data-member={state} data-problem={problem}>
      {role === "leader" && <Crown size={17} />}
      {text.masters.roles[state]}
      {learner && ` ${learner.percent} %`}
    </span>
  );
}

const NO_COPY = "–";
/** With less room, the replicas have no label. */
const MIN_LETTERS = 11;

interface CopyProps {
  readonly host: string;
  /** The number of characters that fit. An entry with more is named by its kind alone. */
  readonly letters: number;
}

/** The entry that the step writes, or else the replicas of the focused workload. */
export function MemberValue({ host, letters }: CopyProps): ReactNode {
  const caption = useHighlight()?.captions.at(-1);
  const focused = useFocusedWorkload();
  const truth = useTruth();
  const [entry, workload, replicas, isStale] = useCluster(
    useShallow((state) => {
      const { hosts = {}, workloads = {} } = sceneOf(state) ?? {};
      const { kind = "", want = 0, name } = workloads[focused] ?? {};
      const stale = hosts[host]?.etcdData?.staleReplicas;
      const own = stale && focused in stale ? stale[focused] : want;
      const hasCopy = truth && isScalable(kind) && stale !== undefined;
      return [stepEntryOn(host, caption, hosts), name, hasCopy ? own : undefined, own !== want] as const;
    }),
  );
  const isOfReplicas = caption?.key === "deployment-scaled" || caption?.key === "workload-scaled";
  if (entry && !(isOfReplicas && entry.name === workload)) {
    const label = `${entry.kind} ${entry.name}`;
    return (
      <code className="etcd-value" data-etcd-entry title={label}>
        {label.length > letters ? entry.kind : label}
      </code>
    );
  }
  return (
    replicas !== undefined && (
      <code
        className="etcd-value"
        data-etcd-entry={entry && !isStale ? "" : undefined}
        data-stale={isStale || undefined}
        data-etcd-replicas={replicas ?? ""}
        title={`${workload}, replicas: ${replicas ?? NO_COPY}`}
      >
        {letters >= MIN_LETTERS && "replicas: "}
        <b>{replicas ?? NO_COPY}</b>
      </code>
    )
  );
}
