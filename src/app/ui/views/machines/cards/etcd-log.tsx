/** The end of an etcd member's log, and the object of the current write. A learner shows its share of the log. */
import type { ReactNode } from "react";
import type { EtcdView, HostView } from "../../../../worker/protocol/protocol";
import { highlightedWrite } from "./etcd-label";
import { useHighlight } from "../../selection/use-highlight";

const ENTRIES = { member: 4, learner: 8 };

interface EtcdLogProps {
  readonly host: string;
  readonly member: EtcdView | undefined;
  readonly learner: HostView["learner"];
  readonly withName: boolean;
}

export function EtcdLog({ host, member, learner, withName }: EtcdLogProps): ReactNode {
  const entries = learner
    ? Array.from({ length: ENTRIES.learner }, (_, at) =>
        100 * at < learner.percent * ENTRIES.learner ? undefined : "missing",
      )
    : member?.log.slice(-ENTRIES.member).map(({ committed }) => (committed ? undefined : "loose"));
  const write = highlightedWrite(host, useHighlight()?.captions.at(-1));
  const newest = withName && !learner && member && write;
  // The entries flow from right to left, so that the oldest are clipped first.
  return (
    <span className="log" data-idle={!learner && !write} title="" aria-hidden>
      {newest && <span className="newest">{`${newest.kind} ${newest.name}`}</span>}
      {entries?.toReversed().map((state, at) => (
        <i key={at} className={state} />
      ))}
    </span>
  );
}
