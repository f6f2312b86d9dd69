/** The text of a workload's card, as pure functions of the scene. */
import type { InsidePlace } from "../../../../shared/contracts/components";
import { baseName } from "../../../../shared/text/path";
import type { Problem } from "../../../../scene/model/problems";
import { text } from "../../../i18n/text";
import type { PodView, WorkloadView } from "../../../worker/protocol/protocol";
import type { Milestone, Tally } from "./milestones";

export interface Note {
  readonly text: string;
  readonly tone?: "warn" | "bad";
}

/** For each workload that shares its name with another: its kind, its namespace or both, whichever differ. */
export function qualifiersOf(ids: readonly string[]): ReadonlyMap<string, string> {
  const qualifiers = new Map<string, string>();
  for (const namesakes of Map.groupBy(ids, baseName).values()) {
    const parts = namesakes.map((id) => id.split("/"));
    const differing = [0, 1].filter((at) => new Set(parts.map((part) => part[at])).size > 1);
    for (const part of parts) qualifiers.set(part.join("/"), differing.map((at) => part[at]).join(" · "));
  }
  return qualifiers;
}

/** The line below a card's title, if the workload is held, has failed, is being deleted or waits for a pod. */
export function progressNoteOf({ progress, orderedWait }: WorkloadView): Note | undefined {
  const { ledger } = text;
  switch (progress.state) {
    case "held":
      return { text: ledger.held[progress.reason], ...(progress.isWaiting && { tone: "warn" }) };
    case "failed":
      return { text: ledger.failed(progress.reason), tone: "bad" };
    case "terminating":
      return { text: ledger.deleting(progress.finalizers.join(", ")), tone: "warn" };
    default:
      return orderedWait && { text: text.diagnosis.orderedWait(orderedWait) };
  }
}

/**
 * "2 done · 1 running" for a Job, or a CronJob's schedule and active Jobs.
 * @param truth false to use only the API's data
 */
export function jobSummaryOf(
  { cron, succeeded = 0, failed = 0 }: WorkloadView,
  pods: readonly PodView[],
  truth: boolean,
): string {
  const { job, activeJobs } = text.ledger;
  if (cron) return `${cron.schedule} · ${activeJobs(cron.activeJobs)}`;
  const active = pods.filter(
    ({ look, phase }) => look !== "terminating" && phase !== "Succeeded" && phase !== "Failed",
  );
  const running = active.filter(({ containers }) =>
    containers.some(({ alive, state }) => (truth ? alive : state === "Running")),
  ).length;
  const others = [
    [running, job.running],
    [active.length - running, job.waiting],
    [failed, job.failed],
  ] as const;
  return [
    `${succeeded} ${job.done}`,
    ...others.flatMap(([count, word]) => (count > 0 ? `${count} ${word}` : [])),
  ].join(" · ");
}

/** Chooses a collapsed card's second count: the reported one, or that of the highlighted milestone. */
export function summaryOf(
  { believedReady, reallyReady }: WorkloadView,
  rows: Tally["rows"],
  truth: boolean,
): { readonly showsReported: boolean; readonly gap: Tally["rows"][number] | undefined } {
  const gap = rows.find(({ isGap }) => isGap);
  const showsReported =
    !truth ||
    reallyReady < believedReady ||
    (believedReady !== reallyReady && believedReady !== rows.at(-1)?.count);
  const repeatsCount = truth ? gap?.count === reallyReady && gap.name === "running" : gap?.name === "ready";
  return { showsReported, gap: repeatsCount || (truth && showsReported) ? undefined : gap };
}

export interface RowInput {
  readonly workload: WorkloadView;
  readonly pods: readonly PodView[];
  readonly milestone: Milestone;
}

/** `place` is absent if the user or a scheduler of theirs owns the step. */
export function ownerOf({ workload, pods, milestone }: RowInput): {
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
      if (workload.autoscaler && !workload.autoscaler.isDisabled)
        return { icon: "autoscaler", label: ledger.autoscaler, place: { component, loop } };
      if (kind === "DaemonSet") return { icon: component, label: ledger.perNode, place };
      return { icon: "kubectl", label: ledger.inEtcd(workload.kind) };
    }
    case "created":
      return { icon: component, label: ledger.controller(kind), place };
    case "scheduled": {
      const icon = "kube-scheduler";
      return pod?.scheduler
        ? { icon, label: pod.scheduler }
        : { icon, label: stage.parts[icon], place: { component: icon } };
    }
    case "running":
      return { icon: "kubelet", label: ledger.kubelets, place: kubelet };
    case "ready":
      return { icon: "probe", label: ledger.probes, place: kubelet };
  }
}

interface NoteContext {
  /** The milestone's cause, as text. */
  readonly reason: string | undefined;
  /** The number of replicas that the page has requested. */
  readonly pending: number;
  readonly problems: readonly Problem[];
  readonly truth: boolean;
  /** A step is shown, in which the workload's status has yet to follow its pods. */
  readonly isNarrated?: boolean;
}

/** A single cut link counts only while users' requests fail. */
const isCutOff = (host: string, problems: readonly Problem[]): boolean =>
  problems.some(
    ({ key, values }) =>
      key === "link-cut" &&
      values.host === host &&
      (values.others > 1 || problems.some((other) => other.key === "requests")),
  );

/** The lines below a row's owner. */
export function notesOf(
  { workload, pods, milestone }: RowInput,
  { reason, pending, problems, truth, isNarrated }: NoteContext,
): readonly Note[] {
  const { ledger } = text;
  const { want, autoscaler, budget, believedReady, reallyReady, misscheduled = 0 } = workload;
  const { name, count, isGap, waiting } = milestone;
  const notes: Note[] = [];
  const add = (line: string, tone?: Note["tone"]): void =>
    void notes.push({ text: line, ...(tone && { tone }) });
  if (name === "desired" && autoscaler?.isDisabled) add(ledger.autoscalerDisabled);
  else if (name === "desired" && autoscaler)
    add(autoscaler.cpu ? ledger.cpu(autoscaler.cpu.usage, autoscaler.cpu.target) : autoscaler.targets);
  if (name === "desired" && pending !== want) add(ledger.pendingScale(want, pending));
  if (name === "created" && count > want) {
    if (isGap) add(ledger.surplus(count - want));
    else if (misscheduled > 0) add(ledger.misscheduled(Math.min(misscheduled, count - want)));
  }
  if (reason) add(reason, "bad");
  if (name !== "ready") return notes;
  const stillRunning = truth ? waiting.filter(({ stillRuns }) => stillRuns).length : 0;
  if (stillRunning > 0) add(ledger.stillRunning(stillRunning), "warn");
  if (truth && reallyReady < count) add(ledger.responding(reallyReady), "warn");
  const cutOff = pods.filter((pod) => truth && pod.believedReady && isCutOff(pod.node, problems)).length;
  if (cutOff > 0) add(ledger.cutOff(cutOff), "warn");
  if (believedReady !== count && !isNarrated && !workload.rolling) add(ledger.reported(believedReady));
  const drain = problems.find(({ key, values }) => key === "drain-blocked" && values.name === budget?.name);
  if (budget) add(ledger.budget(budget.name, budget.desiredHealthy), drain && "warn");
  if (drain) add(ledger.blocksDrain(drain.subject.id), "warn");
  return notes;
}

/** "Rollout: 2 old, 1 new", while pods of two templates exist. */
export function revisionsOf({ rolling }: WorkloadView, pods: readonly PodView[]): string | undefined {
  const countOf = (revision: PodView["revision"]): number =>
    pods.filter((pod) => pod.revision === revision && pod.look !== "terminating").length;
  return rolling || countOf("old") > 0 ? text.ledger.revisions(countOf("old"), countOf("new")) : undefined;
}

/** A milestone with the lines below its owner. */
export interface NotedMilestone extends Milestone {
  readonly notes: readonly Note[];
}

const terminatingOf = (pods: readonly PodView[]): number =>
  pods.filter(({ look }) => look === "terminating").length;

const TONE_ORDER = ["bad", "warn", undefined] as const;

/**
 * The notes beside the bar's milestones, failures first. Adds an autoscaler's name, a rollout's limits, and the
 * terminating pods, which no count includes.
 */
export function barNotesOf(
  workload: WorkloadView,
  pods: readonly PodView[],
  milestones: readonly NotedMilestone[],
): readonly Note[] {
  const { ledger } = text;
  const { kind, rolling, maxTotal, minAvailable, autoscaler, want } = workload;
  const all = milestones.flatMap(({ notes }) => notes);
  // The first note of an autoscaled workload is its metric. The bar has a place of its own for the CPU.
  const isScaled = autoscaler !== undefined && !autoscaler.isDisabled;
  const metric = isScaled && !autoscaler.cpu ? [{ text: `${ledger.autoscaler}: ${autoscaler.targets}` }] : [];
  const own: Note[] = [...metric, ...all.slice(isScaled ? 1 : 0)];
  const hasLimits = rolling && kind === "Deployment";
  const terminating = rolling ? 0 : terminatingOf(pods);
  const added = [
    terminating > 0 && ledger.terminating(terminating),
    hasLimits && ledger.maxTotal(maxTotal),
    hasLimits && ledger.minAvailable(minAvailable),
    kind === "DaemonSet" && (want === 0 ? ledger.noEligibleNode : ledger.perNode),
  ].flatMap((line): Note[] => (line ? [{ text: line }] : []));
  const listed = [...own, ...added];
  return listed
    .filter((note, at) => listed.findIndex((other) => other.text === note.text) === at)
    .toSorted((a, b) => TONE_ORDER.indexOf(a.tone) - TONE_ORDER.indexOf(b.tone));
}

/** The words that can replace the milestones; undefined while a count differs, or anything changes or fails. */
export function settledTextOf(
  workload: WorkloadView,
  pods: readonly PodView[],
  milestones: readonly NotedMilestone[],
): string | undefined {
  const { want, believedReady, progress } = workload;
  const isSettled =
    progress.state !== "terminating" &&
    believedReady === want &&
    terminatingOf(pods) === 0 &&
    revisionsOf(workload, pods) === undefined &&
    milestones.every(({ count, notes }) => count === want && notes.every(({ tone }) => !tone));
  return isSettled ? text.ledger.settled(want) : undefined;
}
