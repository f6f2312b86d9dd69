/** The end of an etcd member's log, and the object that it wrote last. A learner shows its share of the log. */
import type { ReactNode } from "react";
import type { EtcdView, HostView } from "../../../worker/protocol/protocol";

const ENTRIES = { member: 4, learner: 8 };

interface EtcdLogProps {
  readonly member: EtcdView | undefined;
  readonly learner: HostView["learner"];
  readonly withName: boolean;
}

export function EtcdLog({ member, learner, withName }: EtcdLogProps): ReactNode {
  const entries = learner
    ? Array.from({ length: ENTRIES.learner }, (_, at) =>
        100 * at < learner.percent * ENTRIES.learner ? undefined : "missing",
      )
    : member?.log.slice(-ENTRIES.member).map(({ committed }) => (committed ? undefined : "loose"));
  const newest = withName && !learner && member?.newest;
  // The entries flow from right to left, so that the oldest are clipped first. The button's description has `newest`.
  return (
    <span className="log" title="" aria-hidden>
      {newest && <span className="newest">{`${newest.kind} ${newest.name}`}</span>}
      {entries?.toReversed().map((state, at) => (
        <i key={at} className={state} />
      ))}
    </span>
  );
}
