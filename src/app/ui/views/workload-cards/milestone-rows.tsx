/** The five milestones of a workload. Each highlights and opens the component that owns the step. */
import { useEffect } from "react";
import type { CSSProperties, ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { InsidePlace } from "../../../../shared/contracts/components";
import { baseName } from "../../../../shared/text/path";
import { milestoneReason } from "../../../i18n/milestones";
import { text } from "../../../i18n/text";
import { rolloutBlockerText } from "../../../i18n/views";
import type { PodView, WorkloadView } from "../../../worker/protocol/protocol";
import { openInside, placeOfEntity } from "../../core/actions/inside-actions";
import { changeImage } from "../../core/actions/rollout-actions";
import { ComponentIcon } from "../../core/components/component-icon";
import { currentLists, currentScene, sceneOf, useCluster } from "../../core/scene/cluster-store";
import type { Entity } from "../../core/navigation/entity-mark";
import { milestonesOf, narratedMilestone, type MilestoneName, type Tally } from "./milestones";
import { inspect } from "../../core/navigation/navigation";
import { useProblems } from "../../core/scene/problems";
import { highlight } from "../../core/settings/ui-store";
import { beatShown } from "../selection/beat-shown";
import { useTruth } from "../shared/use-scene";
import { notesOf, ownerOf, revisionsOf, type NotedMilestone } from "./card-content";

interface RowsProps {
  readonly workload: WorkloadView;
  readonly pods: readonly PodView[];
}

export interface Milestones {
  readonly all: readonly NotedMilestone[];
  /** The milestone that the caption is about, if any. */
  readonly narrated: MilestoneName | undefined;
}

interface ListProps extends RowsProps {
  readonly milestones: Milestones;
  /** The milestones stand side by side, without their slots, owners and notes. */
  readonly isLine?: boolean;
}

export const NOTE_LOOKS = {
  warn: "font-semibold text-gold",
  bad: "font-semibold text-bad",
} as const;

/** The kubelets of the pods, or the leader of a control plane component, or all its instances if none leads. */
function entitiesOf(place: InsidePlace | undefined, pods: readonly PodView[]): readonly Entity[] {
  if (!place) return [{ kind: "host", id: "workstation" }];
  const hosts = place.host || place.pod ? new Set(pods.map(({ node }) => node)) : currentLists().masters;
  const all = [...hosts].flatMap(
    (host) => currentScene()?.hosts[host]?.processes.filter(({ name }) => name === place.component) ?? [],
  );
  const leaders = all.filter(({ role }) => role === "leading");
  return (leaders.length > 0 ? leaders : all).map(({ id }) => ({ kind: "process", id }));
}

/** @param pending the number of replicas that the page has requested */
export function useMilestones({ workload, pods }: RowsProps, tally: Tally, pending: number): Milestones {
  const problems = useProblems() ?? [];
  const truth = useTruth();
  const plain = milestonesOf(workload, tally, problems);
  const hasGap = plain.some(({ isGap }) => isGap);
  const narrated = useCluster((state) => {
    // A caption stays after its step, but marks nothing once the workload has settled.
    const beat = hasGap ? sceneOf(state)?.beat : beatShown(state);
    return beat ? narratedMilestone(beat, workload) : undefined;
  });
  const reasons = useCluster(
    useShallow((state) =>
      plain.map(
        ({ cause, nodeCauses }) => cause && milestoneReason(cause, sceneOf(state)?.hosts ?? {}, nodeCauses),
      ),
    ),
  );
  const context = { pending, problems, truth, isNarrated: narrated !== undefined };
  const all = plain.map((milestone, at) => ({
    ...milestone,
    notes: notesOf({ workload, pods, milestone }, { ...context, reason: reasons[at] }),
  }));
  return { all, narrated };
}

function Slots({ milestone: { count, total, slots } }: { readonly milestone: NotedMilestone }): ReactNode {
  const style: CSSProperties & Record<`--${string}`, string | number> = {
    "--slots": Math.max(1, total),
    "--share": `${(100 * count) / Math.max(1, total)}%`,
  };
  return (
    <span className="milestone-slots" style={style}>
      {slots.map(({ state, revision }, at) => (
        <i key={at} data-state={state} data-slot-revision={revision} />
      ))}
    </span>
  );
}

function Row(props: ListProps & { readonly milestone: NotedMilestone }): ReactNode {
  const { workload, pods, milestone, milestones, isLine } = props;
  const { name, count, isGap, waiting, cause, notes } = milestone;
  const { icon, label, place: ownPlace } = ownerOf(props);
  const probed = name === "ready" ? (waiting[0] ?? pods.find(({ node }) => node !== "")) : undefined;
  const place = (probed && placeOfEntity({ kind: "pod", id: probed.uid })) ?? ownPlace;
  const point = (): void => highlight(entitiesOf(place, waiting.length > 0 ? waiting : pods));
  return (
    <button
      type="button"
      className="milestone"
      data-milestone={name}
      data-value={count}
      data-stuck={cause && ""}
      aria-current={(milestones.narrated ? name === milestones.narrated : isGap) || undefined}
      title={isLine ? [label, ...notes.map((note) => note.text)].join(". ") : undefined}
      onPointerEnter={point}
      onFocus={point}
      onPointerLeave={unpoint}
      onBlur={unpoint}
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => (place ? openInside(place) : inspect({ kind: "workload", id: workload.id }))}
    >
      <span>
        <b className="tabular-nums">{count}</b> {text.ledger.counted[name]}
      </span>
      {!isLine && (
        <>
          <Slots milestone={milestone} />
          <small className="flex items-center gap-[0.4em] text-mut">
            <ComponentIcon name={icon} />
            {label}
          </small>
          {notes.map(({ text: line, tone }) => (
            <small key={line} className={`line-clamp-4 text-pretty ${tone ? NOTE_LOOKS[tone] : ""}`}>
              {line}
            </small>
          ))}
        </>
      )}
    </button>
  );
}

const unpoint = (): void => highlight(null);

export function Rollout({ workload, pods }: RowsProps): ReactNode {
  const { kind, rolling, images, maxTotal, minAvailable, blockedBy } = workload;
  const lookOf = (bound: typeof blockedBy): string =>
    blockedBy === bound || blockedBy === "both" ? "m-0 font-semibold text-ink" : "m-0";
  const revisions = revisionsOf(workload, pods);
  if (!revisions) return null;
  return (
    <div className="mx-[0.9em] border-t border-line py-2 leading-[1.35] text-mut">
      <b className="block font-semibold text-ink">{revisions}</b>
      <button
        type="button"
        className="block min-h-6 max-w-full truncate hover:text-ink"
        title={text.ledger.image}
        onClick={() => changeImage(workload)}
      >
        {text.ledger.newImage}{" "}
        <span translate="no" className="mono">
          {baseName(images[0] ?? "")}
        </span>
      </button>
      {rolling && kind === "Deployment" && (
        <div title={rolloutBlockerText(workload)}>
          <p className={lookOf("new")}>{text.ledger.maxTotal(maxTotal)}</p>
          <p className={lookOf("old")}>{text.ledger.minAvailable(minAvailable)}</p>
        </div>
      )}
    </div>
  );
}

export function MilestoneRows(props: ListProps): ReactNode {
  useEffect(() => unpoint, []);
  return props.milestones.all.map((milestone) => (
    <Row key={milestone.name} {...props} milestone={milestone} />
  ));
}
