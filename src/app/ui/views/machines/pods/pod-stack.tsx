/** Draws many pods as one bar per workload, with a total and a coloured segment for each pod state. */
import { useMemo } from "react";
import type { ReactNode } from "react";
import { baseName } from "../../../../../shared/text/path";
import type { PodView } from "../../../../worker/protocol/protocol";
import { text } from "../../../../i18n/text";
import { lookOf } from "../../shared/kit/pod-state";
import { useTruth } from "../../shared/use-scene";

type Look = ReturnType<typeof lookOf>;

/** The order of the segments, from healthy to unhealthy. */
const ORDER: readonly Look[] = [
  "ready",
  "succeeded",
  "not-ready",
  "creating",
  "pending",
  "terminating",
  "believed",
  "unknown",
  "crash",
];

interface Group {
  readonly workload: string;
  readonly total: number;
  readonly parts: readonly (readonly [look: Look, count: number])[];
}

function groupOf(workload: string, pods: readonly PodView[], truth: boolean): Group {
  const counts = new Map<Look, number>();
  for (const pod of pods) {
    const look = lookOf(pod, truth);
    counts.set(look, (counts.get(look) ?? 0) + 1);
  }
  const parts = ORDER.flatMap((look) => {
    const count = counts.get(look);
    return count === undefined ? [] : [[look, count] as const];
  });
  return { workload, total: pods.length, parts };
}

export function groupPods(pods: readonly PodView[], truth: boolean): readonly Group[] {
  const groups = new Map<string, PodView[]>();
  for (const pod of pods) {
    const group = groups.get(pod.workload);
    if (group) group.push(pod);
    else groups.set(pod.workload, [pod]);
  }
  return [...groups].map(([workload, own]) => groupOf(workload, own, truth));
}

interface PodStackProps {
  readonly pods: readonly PodView[];
  /** Draws one bar for all workloads, for small cards. */
  readonly single?: boolean;
}

const MAX_BARS = 4;
/** Keeps a few pods from filling the whole bar. */
const MIN_SCALE = 10;

const HEALTH_BY_LOOK: Readonly<Record<string, string | undefined>> = {
  ready: "good",
  succeeded: "good",
  creating: "coming",
  pending: "coming",
  "not-ready": "coming",
};

function Bar({ group, scale }: { readonly group: Group; readonly scale: number }): ReactNode {
  return (
    <div className="stack">
      {group.parts.map(([look, count]) => (
        <i
          key={look}
          data-look={look}
          data-part={HEALTH_BY_LOOK[look] ?? "bad"}
          style={{ width: `${(count / scale) * 100}%` }}
        />
      ))}
    </div>
  );
}

export function PodStack({ pods, single = false }: PodStackProps): ReactNode {
  const truth = useTruth();
  const groups = useMemo(
    () => (single ? [groupOf("", pods, truth)] : groupPods(pods, truth)),
    [pods, truth, single],
  );
  const [all] = groups;
  if (single) return all && <Bar group={all} scale={Math.max(MIN_SCALE, all.total)} />;
  const scale = Math.max(1, pods.length);
  const shown = groups.slice(0, MAX_BARS);
  const rest = groups.slice(MAX_BARS).reduce((sum, { total }) => sum + total, 0);
  return (
    <div className="grid gap-1 text-xs text-mut">
      {shown.map((group) => (
        <div key={group.workload}>
          <span translate="no" className="mono text-ink">
            {baseName(group.workload)}
          </span>{" "}
          {text.stage.pods(group.total)}
          <Bar group={group} scale={scale} />
        </div>
      ))}
      {rest > 0 && <span>{text.stage.more(rest)}</span>}
    </div>
  );
}
