/**
 * Records the stage as periodic full scenes with deltas in between. Views are shared, so an instant costs only what
 * changed. Older instants are thinned out.
 */
import type { CaptionView, MessageView, Moment, Scene, SceneDelta } from "../../worker/protocol/protocol";
import { applyDelta, fromSnapshot } from "./fold";
import type { Folded } from "./fold";

/** An instant of a run: its time, and how many entries of the history came before. */
export interface Instant {
  readonly time: number;
  readonly done: number;
}

interface Step extends Instant {
  readonly delta: SceneDelta;
  readonly messages: readonly MessageView[];
}

/** A full scene and the steps that follow it. */
interface Part {
  /** Starts from a snapshot, so it cannot be derived from the previous segment. */
  readonly fresh: boolean;
  readonly start: Scene;
  readonly done: number;
  steps: Step[];
  /** Minimum time between steps (µs). */
  spacing: number;
}

export interface Picture extends Instant {
  readonly folded: Folded;
  /** Messages in flight. */
  readonly messages: readonly MessageView[];
}

const PART = 64;
/** Step spacing is age divided by this ratio: about 7 s for an hour ago. */
const FINENESS = 500;
/** Above this count, significant steps are thinned too. */
const MOST_STEPS = 8000;
/** Limit for the whole run. */
const MOST_CAPTIONS = 5000;
const MOST_BEATS = 1000;
/** Number of earlier steps to search for messages still in flight. */
const FLIGHT = 40;

const isUntil = (one: Instant, other: Instant): boolean =>
  one.time < other.time || (one.time === other.time && one.done <= other.done);

/** Copies the records that are mutated in place. */
const frozen = ({ scene }: Folded): Scene => ({
  ...scene,
  hosts: { ...scene.hosts },
  pods: { ...scene.pods },
  workloads: { ...scene.workloads },
  services: { ...scene.services },
  policies: { ...scene.policies },
  links: { ...scene.links },
  volumes: { ...scene.volumes },
});

/** State inherited from the parent recording. */
interface Past {
  readonly parts: Part[];
  readonly captions: readonly CaptionView[];
  readonly beats: CaptionView[];
  /** The beat shown at the branch point. */
  readonly beat: CaptionView | null;
}

export class Recording {
  /** The latest scene, updated in place. */
  readonly head: Folded;
  #done: number;
  #parts: Part[];
  #steps = 0;
  #captions: readonly CaptionView[];
  /** All beats, in order. */
  readonly #beats: CaptionView[];

  /** Takes ownership of the segments in `past`. */
  constructor(scene: Scene, done: number, past?: Past) {
    const said = past?.captions ?? [];
    const last = said.at(-1)?.id ?? 0;
    this.#captions = [...said, ...scene.captions.filter(({ id }) => id > last)];
    this.#beats = past?.beats ?? [];
    // Keep the previous beat until there is a new one.
    const beat = scene.beat ?? past?.beat ?? null;
    this.head = fromSnapshot({ ...scene, beat, captions: this.#captions.slice(-400) });
    this.#done = done;
    this.#parts = past?.parts ?? [];
    this.#steps = this.#parts.reduce((sum, { steps }) => sum + steps.length, 0);
    this.#parts.push({ fresh: true, start: frozen(this.head), done, steps: [], spacing: 0 });
  }

  /** The newest instant. */
  get end(): Instant {
    return { time: this.head.scene.time, done: this.#done };
  }

  get beginning(): Instant {
    const { start, done } = this.#first();
    return { time: start.time, done };
  }

  /** Captions of the whole run, oldest first. */
  get captions(): readonly CaptionView[] {
    return this.#captions;
  }

  /** Number of recorded instants. */
  get length(): number {
    return this.#steps + this.#parts.length;
  }

  add({ delta, done, messages }: Moment): void {
    applyDelta(this.head, delta);
    if (delta.captions !== undefined && delta.captions.length > 0)
      this.#captions = [...this.#captions, ...delta.captions].slice(-MOST_CAPTIONS);
    // A beat with an updated count is already in the list.
    if (delta.beat && delta.beat.id !== this.#beats.at(-1)?.id) this.#beats.push(delta.beat);
    if (this.#beats.length > MOST_BEATS) this.#beats.shift();
    this.#done = done;
    this.#steps++;
    const part = this.#parts.at(-1) as Part;
    part.steps.push({ time: delta.time, done, delta, messages: messages.filter(({ quiet }) => !quiet) });
    if (part.steps.length < PART) return;
    this.#thin();
    this.#parts.push({ fresh: false, start: frozen(this.head), done, steps: [], spacing: 0 });
  }

  /** The newest recorded instant that is not after this one. */
  find(wanted: Instant): Instant {
    const [part, step] = this.#place(wanted);
    const { time, done } = part.steps[step] ?? { time: part.start.time, done: part.done };
    return { time, done };
  }

  /** The last instant before an action was done. */
  before(action: { readonly at: number; readonly done: number }): Instant {
    return this.find({ time: action.at, done: action.done });
  }

  /** The first recorded instant at or after `time`, including all actions at that instant. */
  after(time: number): Instant {
    for (const { start, steps } of this.#parts) {
      const isThere = (one: { readonly time: number }): boolean => one.time >= time;
      const last = steps.at(-1) ?? start;
      const first = isThere(last) && [start, ...steps].find(isThere);
      if (first) return this.find({ time: first.time, done: Infinity });
    }
    return this.end;
  }

  /** The first instant that includes a caption, and thus shows its effect. */
  said({ id, at }: Pick<CaptionView, "id" | "at">): Instant {
    for (const { steps } of this.#parts) {
      const step = steps.find(({ delta }) => delta.captions?.some((caption) => caption.id === id));
      if (step !== undefined) return { time: step.time, done: step.done };
    }
    return this.after(at);
  }

  /** The beat `steps` positions from another; undefined if out of range. */
  beatBeside(beat: CaptionView | null, steps: number): CaptionView | undefined {
    const place = this.#beats.findLastIndex(({ id }) => id === beat?.id);
    return place + steps < 0 ? undefined : this.#beats[place + steps];
  }

  beatsBetween(from: number, before: number): readonly CaptionView[] {
    return this.#beats.filter(({ at }) => at >= from && at < before);
  }

  /** Reconstructs the scene at an instant. */
  at(wanted: Instant): Picture {
    const [part, step] = this.#place(wanted);
    const steps = part.steps.slice(0, step + 1);
    const folded = fromSnapshot(part.start);
    const [first, ...rest] = steps;
    if (first !== undefined)
      applyDelta(
        folded,
        rest.reduce((sum, { delta }) => merged(sum, delta), first.delta),
      );
    const { time, done } = steps.at(-1) ?? { time: part.start.time, done: part.done };
    const messages = steps
      .slice(-FLIGHT)
      .flatMap((one) => one.messages)
      .filter(({ sent, received }) => sent <= time && time < received);
    return { time, done, folded, messages };
  }

  /** The steps that follow an instant until a time. */
  between(from: Instant, until: number): Moment[] {
    const moments: Moment[] = [];
    for (let at = this.#parts.indexOf(this.#place(from)[0]); at < this.#parts.length; at++) {
      const { steps, start } = this.#parts[at] as Part;
      if (start.time > until) break;
      for (const step of steps) if (!isUntil(step, from) && step.time <= until) moments.push(step);
    }
    return moments;
  }

  /** Creates a recording that shares the past up to `from`, and continues with `scene`. */
  branch(from: Instant, scene: Scene, done: number): Recording {
    // A page that joined later has recorded nothing before this instant.
    if (!isUntil(this.beginning, from)) return new Recording(scene, done);
    const [last, step] = this.#place(from);
    const parts = this.#parts.slice(0, this.#parts.indexOf(last) + 1).map((part) => ({ ...part }));
    parts[parts.length - 1] = { ...last, steps: last.steps.slice(0, step + 1) };
    // Scan the deltas, since reconstructing the scene is expensive in a large cluster.
    const deltas = last.steps.slice(0, step + 1).map(({ delta }) => delta);
    const beat = [last.start, ...deltas].findLast((one) => one.beat !== undefined)?.beat ?? null;
    const newest = deltas.findLast(({ captions = [] }) => captions.length > 0)?.captions;
    const said = (newest ?? last.start.captions).at(-1)?.id ?? 0;
    const isPast = ({ id }: CaptionView): boolean => id <= said;
    const [captions, beats] = [this.#captions.filter(isPast), this.#beats.filter(isPast)];
    return new Recording(scene, done, { parts, captions, beats, beat });
  }

  #first(): Part {
    return this.#parts[0] as Part;
  }

  /** Returns an instant's segment and step index; -1 means the segment's initial scene. */
  #place(wanted: Instant): [Part, number] {
    const startsUntil = ({ start, done }: Part): boolean => isUntil({ time: start.time, done }, wanted);
    const part = this.#parts.findLast(startsUntil) ?? this.#first();
    return [part, part.steps.findLastIndex((step) => isUntil(step, wanted))];
  }

  /** Merges old instants that are too close together. */
  #thin(): void {
    const now = this.head.scene.time;
    const force = this.#steps > MOST_STEPS;
    const parts: Part[] = [];
    for (const part of this.#parts) {
      const spacing = (now - (part.steps.at(-1)?.time ?? part.start.time)) / FINENESS;
      if (spacing > 1.4 * part.spacing || force) {
        part.steps = thinned(part, spacing, force);
        part.spacing = spacing;
      }
      const before = parts.at(-1);
      // Full scenes are expensive, so join segments that follow from each other.
      const joins = before !== undefined && !part.fresh && before.steps.length + part.steps.length < PART;
      if (joins) before.steps = [...before.steps, ...part.steps];
      else parts.push(part);
    }
    this.#parts = parts;
    this.#steps = parts.reduce((sum, { steps }) => sum + steps.length, 0);
  }
}

function thinned(part: Part, spacing: number, force: boolean): Step[] {
  const steps: Step[] = [];
  let from = part.start.time;
  for (const step of part.steps) {
    const last = steps.at(-1);
    const tooClose = last !== undefined && step.time - from < spacing;
    if (tooClose && (force || !isTurn(last, step))) {
      steps[steps.length - 1] = { ...step, delta: merged(last.delta, step.delta), messages: [] };
    } else {
      from = last?.time ?? from;
      steps.push(step);
    }
  }
  return steps;
}

/** True for an action or important caption, whose before and after states are worth keeping. */
const isTurn = (before: Step, step: Step): boolean =>
  before.done !== step.done || (step.delta.captions?.some(({ weight }) => weight === 2) ?? false);

type Section = keyof SceneDelta["upsert"];
const SECTIONS: readonly Section[] = [
  "hosts",
  "pods",
  "workloads",
  "services",
  "policies",
  "links",
  "volumes",
];

const idOf = (view: object): string =>
  "uid" in view && !("id" in view) ? (view.uid as string) : (view as { id: string }).id;

export function merged(first: SceneDelta, second: SceneDelta): SceneDelta {
  const upsert: Record<string, readonly object[]> = {};
  const remove: Record<string, readonly string[]> = {};
  for (const section of SECTIONS) {
    const gone = second.remove[section] ?? [];
    const newer: readonly object[] = second.upsert[section] ?? [];
    const replaced = new Set([...gone, ...newer.map(idOf)]);
    const older = ((first.upsert[section] ?? []) as readonly object[]).filter(
      (view) => !replaced.has(idOf(view)),
    );
    if (older.length + newer.length > 0) upsert[section] = [...older, ...newer];
    const back = new Set(newer.map(idOf));
    const removed = [...(first.remove[section] ?? []).filter((id) => !back.has(id)), ...gone];
    if (removed.length > 0) remove[section] = [...new Set(removed)];
  }
  const captions = [...(first.captions ?? []), ...(second.captions ?? [])];
  return { ...first, ...second, upsert, remove, ...(captions.length > 0 ? { captions } : {}) } as SceneDelta;
}
