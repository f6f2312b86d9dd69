/** Turns a pod's records into the rows of its timeline. */
import { podMessages } from "../../../../i18n/pod";
import { exactSpanText } from "../../../../i18n/units";
import type { Interval, PodContainer, PodDetail, ProbeLane } from "../../../../../scene/pod/types";
import { activityLabel, exitLabel, exitMarkLabel, SECOND, timeLeft, type Label } from "./labels";

export type Bar = Interval &
  Label & {
    readonly kind: string;
    /** The time at which a back-off that still lasts will end. */
    readonly due?: number;
  };
export type Mark = Label & { readonly at: number };

export interface Lane {
  readonly id: string;
  readonly kind: "pod" | "container" | "exits" | "probe";
  readonly name: string;
  /** `NAMESPACE/NAME`, if the lane belongs to another pod than the timeline's. */
  readonly pod?: string;
  readonly bars: readonly Bar[];
  readonly marks: readonly Mark[];
  /** The state at the time being viewed, shown after the end of the row. */
  readonly note?: Label | undefined;
}

function droppedRecords({ createdAt }: PodDetail, to: number | undefined): readonly Bar[] {
  if (to === undefined) return [];
  const { recordsFrom, noRecords } = podMessages().timeline;
  return [
    {
      kind: "dropped",
      from: createdAt,
      to,
      text: recordsFrom(exactSpanText(to - createdAt)),
      short: noRecords,
      tone: "idle",
    },
  ];
}

function probeLane(pod: PodDetail, container: string, probe: ProbeLane): Lane {
  const { failed, passed, period } = podMessages().timeline;
  const { type, failures, failureThreshold, successThreshold } = probe;
  return {
    id: `${container}/${type}`,
    kind: "probe",
    name: type,
    bars: droppedRecords(pod, probe.recordsFrom),
    marks: probe.results.map(({ at, ok, count }) =>
      ok
        ? { at, text: passed(count, successThreshold), short: "✓", tone: "good" }
        : {
            at,
            text: failed(count, failureThreshold),
            short: count > failureThreshold ? "✗" : `✗${count}`,
            tone: "bad",
          },
    ),
    note:
      failures > 0
        ? { text: failed(failures, failureThreshold), tone: "bad" }
        : { text: period(exactSpanText(probe.period)), tone: "idle" },
  };
}

function containerNote(container: PodContainer, now: number): Label | undefined {
  const { timeline, states } = podMessages();
  const { actual } = container;
  if (actual.kind === "back-off")
    return {
      text: actual.until > now ? timeline.left(timeLeft(actual.until, now)) : timeline.due,
      tone: "warning",
    };
  if (actual.kind === "stopping") return { text: timeline.killIn(timeLeft(actual.killAt, now)), tone: "bad" };
  if (actual.kind === "not-started") return { text: states[actual.kind], tone: "idle" };
  return actual.kind === "exited" ? exitLabel(container, actual.exit) : undefined;
}

function containerLanes(pod: PodDetail, container: PodContainer): readonly Lane[] {
  const { name, spans, exits, probes, actual } = container;
  const bars = [
    ...droppedRecords(pod, pod.recordsFrom),
    ...spans.map((span) => ({
      ...span,
      ...activityLabel(span),
      ...(span.to === undefined && actual.kind === "back-off" && { due: Math.max(actual.until, pod.time) }),
    })),
  ];
  const marks = exits.map((exit) => ({ at: exit.at, ...exitMarkLabel(container, exit) }));
  // The note already names a single orderly exit.
  const needsExits =
    marks.length > (actual.kind === "exited" ? 1 : 0) || marks.some(({ tone }) => tone === "bad");
  const exitLane: Lane = {
    id: `${name}/exits`,
    kind: "exits",
    name: podMessages().timeline.exits,
    bars: [],
    marks,
  };
  return [
    { id: name, kind: "container", name, bars, marks: [], note: containerNote(container, pod.time) },
    ...(needsExits ? [exitLane] : []),
    ...probes.map((probe) => probeLane(pod, name, probe)),
  ];
}

const podLane = (id: string, name: string, bars: readonly Bar[], note?: Label): Lane => ({
  id,
  kind: "pod",
  name,
  bars,
  marks: [],
  note,
});

function deletionLanes({ deletion, goneAt, time }: PodDetail): readonly Lane[] {
  if (!deletion) return [];
  const { timeline, deleted } = podMessages();
  const end = Math.min(deletion.graceEndsAt, goneAt ?? Infinity);
  const grace: Bar = {
    kind: "grace",
    from: deletion.requestedAt,
    to: end > time ? undefined : end,
    text: timeline.grace,
    // It spans the preStop hook and SIGTERM, so it has the color of neither.
    tone: "idle",
  };
  const left: Label | undefined =
    end > time ? { text: timeline.left(timeLeft(end, time)), tone: "warning" } : undefined;
  return [
    podLane(
      "pod:deletion",
      timeline.deletion,
      [grace],
      goneAt === undefined ? left : { text: deleted, tone: "idle" },
    ),
    ...deletion.finalizers.map(({ name, from, to }) =>
      podLane(
        `finalizer:${name}`,
        "Finalizer",
        [{ kind: "finalizer", from, to, text: name, tone: "busy" }],
        to === undefined ? { text: timeline.holds, tone: "warning" } : undefined,
      ),
    ),
  ];
}

export function lanesOf(pod: PodDetail, showsActual: boolean): readonly Lane[] {
  const { timeline } = podMessages();
  const { createdAt, scheduledAt, goneAt } = pod;
  const pending: Bar = {
    kind: "unscheduled",
    from: createdAt,
    to: scheduledAt ?? goneAt,
    text: timeline.unscheduled,
    short: "Pending",
    tone: "warning",
  };
  const hasWaited = !pod.node || (scheduledAt ?? createdAt) - createdAt > SECOND;
  return [
    ...(hasWaited ? [podLane("pod:scheduling", "Scheduling", [pending])] : []),
    ...(showsActual ? pod.containers.flatMap((container) => containerLanes(pod, container)) : []),
    ...pod.services.map(({ name, spans }) =>
      podLane(
        `service:${name}`,
        `Service ${name}`,
        spans.map((span) => ({
          ...span,
          kind: "endpoint",
          text: timeline.endpoint,
          short: "Ready",
          tone: "good",
        })),
        goneAt !== undefined || spans.some(({ to }) => to === undefined)
          ? undefined
          : { text: timeline.noEndpoint, tone: "warning" },
      ),
    ),
    ...deletionLanes(pod),
  ];
}

/** For a timeline without the containers' cards: a lane without a note states its container's restarts. */
export const withRestarts = (lanes: readonly Lane[], { containers }: PodDetail): readonly Lane[] =>
  lanes.map((lane) => {
    const restarts = containers.find(({ name }) => name === lane.id)?.restarts;
    return restarts && !lane.note
      ? { ...lane, note: { text: podMessages().restarts(restarts), tone: "warning" } }
      : lane;
  });

type Lifetime = Pick<PodDetail, "namespace" | "name" | "createdAt" | "time">;

/** Moves the container lanes of `other` to the timeline of `pod`, so that equal ages line up. */
export function atEqualAge(lanes: readonly Lane[], other: Lifetime, pod: Lifetime): readonly Lane[] {
  const shift = pod.createdAt - other.createdAt;
  const own = lanes.filter(({ kind }) => kind === "container");
  return own.map(({ id, kind, name, bars }) => ({
    id: `${other.name}/${id}`,
    kind,
    name: own.length > 1 ? `${other.name}/${name}` : other.name,
    pod: `${other.namespace}/${other.name}`,
    marks: [],
    bars: bars
      .filter(({ from }) => from + shift < pod.time)
      .map((bar) => ({
        ...bar,
        from: bar.from + shift,
        to: Math.min((bar.to ?? other.time) + shift, pod.time),
        ...(bar.due !== undefined && { due: bar.due + shift }),
      })),
  }));
}

/** Combines the current lanes with the notes of the viewed time, so that the notes match the drawing. */
export const withNotesOf = (viewed: readonly Lane[], present: readonly Lane[]): readonly Lane[] =>
  present.map((lane) => ({ ...lane, note: viewed.find(({ id }) => id === lane.id)?.note }));
