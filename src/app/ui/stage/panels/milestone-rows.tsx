/** The five milestones of a workload. Each row names the component that owns the step, and opens it. */
import { useEffect } from "react";
import type { CSSProperties, ReactNode } from "react";
import type { InsidePlace } from "../../../../shared/contracts/components";
import { baseName } from "../../../../shared/text/path";
import { milestoneReason } from "../../../i18n/milestones";
import { text } from "../../../i18n/text";
import { rolloutBlockerText } from "../../../i18n/views";
import type { PodView, WorkloadView } from "../../../worker/protocol/protocol";
import { openInside, placeOfEntity } from "../../actions/inside-actions";
import { changeImage } from "../../actions/pod-actions";
import { isScalable } from "../../actions/requests";
import { usePendingReplicas } from "../../actions/scaling";
import { ComponentIcon } from "../../components/component-icon";
import { currentLists, currentScene, sceneOf, useCluster } from "../../store/cluster-store";
import type { Entity } from "../../store/entity-mark";
import { milestonesOf, type Milestone, type Tally } from "../../store/milestones";
import { inspect } from "../../store/navigation";
import { useProblems } from "../../store/problems";
import { highlight } from "../../store/ui-store";
import { useSelected } from "../use-scene";

interface RowsProps {
  readonly workload: WorkloadView;
  readonly pods: readonly PodView[];
}

type RowProps = RowsProps & { readonly milestone: Milestone; readonly milestones: readonly Milestone[] };

/** `place` is absent if the user owns the step. */
function ownerOf({ workload, pods, milestone }: RowProps): {
  icon: string;
  label: string;
  place?: InsidePlace;
} {
  const { ledger, stage } = text;
  const kind = workload.kind === "Deployment" ? "ReplicaSet" : workload.kind;
  const component = "kube-controller-manager";
  const place: InsidePlace = { component, loop: `${kind.toLowerCase()}-controller` };
  const pod = milestone.waiting[0] ?? pods.find(({ node }) => node !== "");
  const kubelet: InsidePlace = { component: "kubelet", host: pod?.node };
  switch (milestone.name) {
    case "desired": {
      const loop = "horizontal-pod-autoscaler-controller";
      if (workload.autoscaler)
        return { icon: "autoscaler", label: ledger.autoscaler, place: { component, loop } };
      if (kind === "DaemonSet") return { icon: component, label: ledger.perNode, place };
      return { icon: "kubectl", label: ledger.inEtcd(workload.kind) };
    }
    case "created":
      return { icon: component, label: ledger.controller(kind), place };
    case "scheduled":
      return {
        icon: "kube-scheduler",
        label: stage.parts["kube-scheduler"],
        place: { component: "kube-scheduler" },
      };
    case "running":
      return { icon: "kubelet", label: ledger.kubelets, place: kubelet };
    case "ready":
      return {
        icon: "probe",
        label: ledger.probes,
        place: (pod && placeOfEntity({ kind: "pod", id: pod.uid })) ?? kubelet,
      };
  }
}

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

/** The lines below a row's owner, each with its class. */
function useNotes({ workload, milestone, milestones }: RowProps): readonly (readonly [string, string])[] {
  const { ledger } = text;
  const { id, want, autoscaler, budget, believedReady } = workload;
  const { name, count, cause, isGap } = milestone;
  const pending = usePendingReplicas((byWorkload) => byWorkload[id]) ?? want;
  const reason = useCluster((state) => cause && milestoneReason(cause, sceneOf(state)?.hosts ?? {}));
  const drain = useProblems()?.find(
    ({ key, values }) => key === "drain-blocked" && values.name === budget?.name,
  );
  const notes: (readonly [string, string])[] = [];
  const add = (line: string, look = ""): void => void notes.push([line, look]);
  if (name === "desired" && autoscaler)
    add(autoscaler.cpu ? ledger.cpu(autoscaler.cpu.usage, autoscaler.cpu.target) : autoscaler.targets);
  if (name === "desired" && pending !== want) add(ledger.pendingScale(want, pending));
  if (name === "created" && isGap && count > want) add(ledger.surplus(count - want));
  if (reason) add(reason, "line-clamp-4 font-semibold text-bad");
  if (milestone !== milestones.at(-1)) return notes;
  if (believedReady !== count) add(ledger.reported(believedReady));
  if (budget) add(ledger.budget(budget.name, budget.desiredHealthy), drain ? "font-semibold text-gold" : "");
  if (drain) add(ledger.blocksDrain(drain.subject.id), "font-semibold text-gold");
  return notes;
}

function Row(props: RowProps): ReactNode {
  const { workload, pods, milestone, milestones } = props;
  const { name, count, total, slots, isGap, waiting } = milestone;
  const { icon, label, place } = ownerOf(props);
  const notes = useNotes(props);
  const title = text.ledger.milestones[name];
  // The rows of a settled workload add no tab stops to the first screen.
  const isTabStop = useSelected("workload", workload.id) || milestones.some((one) => one.isGap);
  const point = (): void => highlight(entitiesOf(place, waiting.length > 0 ? waiting : pods));
  const style: CSSProperties & Record<`--${string}`, string | number> = {
    "--slots": Math.max(1, total),
    "--share": `${(100 * count) / Math.max(1, total)}%`,
  };
  return (
    <button
      type="button"
      className="milestone"
      data-milestone={name}
      data-value={count}
      aria-current={isGap || undefined}
      aria-label={[text.ledger.phrase(title, count, label), ...notes.map(([line]) => line)].join(". ")}
      tabIndex={isTabStop ? 0 : -1}
      onPointerEnter={point}
      onFocus={point}
      onPointerLeave={unpoint}
      onBlur={unpoint}
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => (place ? openInside(place) : inspect({ kind: "workload", id: workload.id }))}
    >
      <b className="min-w-[5.45em]">{title}</b>
      <span className="milestone-slots" style={style}>
        {slots.map(({ state, revision }, at) => (
          <i key={at} data-state={state} data-slot-revision={revision} />
        ))}
      </span>
      <b className="text-right tabular-nums" style={{ width: `${String(total).length}ch` }}>
        {count}
      </b>
      <small className="flex items-center gap-[0.4em] text-mut">
        <ComponentIcon name={icon} />
        {label}
      </small>
      {notes.map(([line, look]) => (
        <small key={line} className={`text-pretty ${look}`}>
          {line}
        </small>
      ))}
    </button>
  );
}

const unpoint = (): void => highlight(null);

function Rollout({ workload, pods }: RowsProps): ReactNode {
  const { kind, rolling, images, maxTotal, minAvailable, blockedBy } = workload;
  const lookOf = (bound: typeof blockedBy): string =>
    blockedBy === bound || blockedBy === "both" ? "m-0 font-semibold text-ink" : "m-0";
  const countOf = (revision: PodView["revision"]): number =>
    pods.filter((pod) => pod.revision === revision && pod.look !== "terminating").length;
  if (!rolling && countOf("old") === 0) return null;
  return (
    <div className="mx-[0.9em] border-t border-line py-2 leading-[1.35] text-mut">
      <b className="block font-[650] text-ink">{text.ledger.revisions(countOf("old"), countOf("new"))}</b>
      <button
        type="button"
        className="block min-h-6 max-w-full truncate hover:text-ink"
        title={text.ledger.image}
        disabled={!isScalable(kind)}
        onClick={() => changeImage(workload)}
      >
        {text.ledger.newImage} <span className="mono">{baseName(images[0] ?? "")}</span>
      </button>
      {rolling && (
        <div title={rolloutBlockerText(workload)}>
          <p className={lookOf("new")}>{text.ledger.maxTotal(maxTotal)}</p>
          <p className={lookOf("old")}>{text.ledger.minAvailable(minAvailable)}</p>
        </div>
      )}
    </div>
  );
}

export function MilestoneRows({ tally, ...props }: RowsProps & { readonly tally: Tally }): ReactNode {
  const milestones = milestonesOf(props.workload, tally, useProblems() ?? []);
  useEffect(() => unpoint, []);
  return (
    <>
      <div className="p-[0.4em] pt-[0.2em]">
        {milestones.map((milestone) => (
          <Row key={milestone.name} {...props} milestone={milestone} milestones={milestones} />
        ))}
      </div>
      <Rollout {...props} />
    </>
  );
}
