/**
 * The picture on the stage. Mostly it is the cluster as it stands; but whatever was shown is recorded, a recording
 * for each branch, so that the stage can show any instant while the cluster stands elsewhere.
 */
import type { FilmPart, Frame, Snapshot } from "../../worker/client/client";
import type {
  BranchesView,
  CaptionView,
  ClockView,
  ClusterConfig,
  Moment,
  Places,
  Scene,
} from "../../worker/protocol/protocol";
import { isHeld, listsOf, useCluster } from "./cluster-store";
import type { Looking } from "./cluster-store";
import type { Folded, LiveScene } from "./fold";
import { applyDelta, keepLists } from "./fold";
import { addMessages, clearMessages } from "./messages";
import { Recording } from "./recording";
import type { Instant } from "./recording";
import { displayClock, wake, wakeSlowly } from "./ticker";

const recordings = new Map<number, Recording>();
/** The branch on which the cluster stands. */
let branch = 0;

type Look = (scene: LiveScene) => void;
const witnesses = new Set<Look>();
/** Sees every instant of the cluster's now that is recorded, also those that are never drawn. @returns ends that */
export function witness(look: Look): () => void {
  witnesses.add(look);
  return () => void witnesses.delete(look);
}

function record(recording: Recording, moment: Moment): void {
  recording.add(moment);
  for (const see of witnesses) see(recording.head.scene);
}

/** What was recorded of the branch on which the cluster stands. */
export const recorded = (): Recording | undefined => recordings.get(branch);

export const isRecorded = (of: number): boolean => recordings.has(of);

/** What a future looked like at a time, at its end where it is shorter; undefined when that is not known here. */
export const pictureAt = (of: number, time: number): Folded | undefined =>
  recordings.get(of)?.at({ time, done: Infinity }).folded;

/** Another session: nothing of the old one is to be seen. */
export function forgetRecordings(): void {
  recordings.clear();
}

export const isSameCluster = (a: ClusterConfig, b: ClusterConfig): boolean =>
  (Object.keys({ ...a, ...b }) as (keyof ClusterConfig)[]).every(
    (key) => a[key] === b[key] || JSON.stringify(a[key]) === JSON.stringify(b[key]),
  );

/** A whole scene: the cluster has come to an instant, and the stage shows it. */
export function onSnapshot(snapshot: Snapshot): void {
  const { scene, clock, config, branch: to, parent, differsFrom = null, twin = null } = snapshot;
  const { time } = scene;
  const { done } = clock;
  // The opening has no past; a film may begin with what was done at that instant.
  const isOpening = time <= scene.openedAt && !clock.canUndo;
  const past = isOpening ? undefined : recordings.get(parent?.branch ?? to);
  const recording =
    past?.branch({ time, done: parent?.done ?? done }, scene, done) ?? new Recording(scene, done);
  recordings.set(to, recording);
  branch = to;
  // On the way to yet another time, which the stage shows already.
  if (useCluster.getState().rewinding > 1) {
    useCluster.setState(({ clock: { playing } }) => ({ clock: { ...clock, playing } }));
    return;
  }
  keepLists(recording.head, listsOf(useCluster.getState()));
  clearMessages();
  displayClock.reset(clock, performance.now());
  useCluster.setState((state) => ({
    status: "running",
    looking: null,
    epoch: state.epoch + 1,
    frame: state.frame + 1,
    folded: recording.head,
    story: recording.captions,
    clock,
    differsFrom,
    mayDiffer: snapshot.mayDiffer === true,
    twin,
    // The same cluster, whatever time it is, keeps its object.
    config: isSameCluster(state.config, config) ? state.config : config,
    fatal: null,
  }));
  wake();
}

/** The same marks stay the same list, so that the track is drawn again only for a new one. */
function keepMarks(before: ClockView, clock: ClockView): ClockView {
  const { marks } = before;
  const same = marks.length === clock.marks.length && marks.at(-1)?.at === clock.marks.at(-1)?.at;
  return same ? { ...clock, marks } : clock;
}

export function onFrame({ delta, clock, messages, passed }: Frame): void {
  const recording = recorded();
  if (!recording) return;
  for (const moment of passed ?? []) record(recording, moment);
  record(recording, { done: clock.done, delta, messages });
  const { folded, frame, clock: before, rewinding, looking } = useCluster.getState();
  // The page is on its way to another time: how it stood in this one is of no use any more.
  if (rewinding > 0) return;
  const known = { clock: keepMarks(before, clock), story: recording.captions };
  const held = isHeld({ clock, looking: null });
  if (looking || (held && !delta.beat)) {
    useCluster.setState(known);
    return;
  }
  const shown = held && delta.beat ? pictureOf(recording, delta.beat) : recording.head;
  if (shown !== folded) keepLists(shown, listsOf(useCluster.getState()));
  if (held && delta.beat) displayClock.lead(delta.beat.at, performance.now());
  else displayClock.frame(clock, performance.now());
  addMessages(messages);
  useCluster.setState({ ...known, folded: shown, frame: frame + 1 });
  if (messages.length > 0 || !clock.playing) wake();
  else wakeSlowly();
}

/** What there was to see when a beat had happened; the cluster may be a moment further by then. */
export function pictureOf(recording: Recording, beat: CaptionView): Folded {
  const { folded } = recording.at(recording.after(beat.until ?? beat.at));
  folded.scene.beat = beat;
  return folded;
}

/** What was done at the very opening lies before the first picture of a film, and no beat has told of it. */
function firstBeat({ beat, captions, openedAt }: Scene): CaptionView | null {
  const deed = captions.find(({ key, at }) => at >= openedAt && key.startsWith("you-"));
  return beat ?? captions.findLast(({ id, weight }) => weight > 0 && id >= (deed?.id ?? Infinity)) ?? null;
}

/** What a branch looked like that was lived through elsewhere, or before the page knew of it. */
export function onFilm({ branch: of, scene, moments }: FilmPart): void {
  if (scene) recordings.set(of, new Recording({ ...scene, beat: firstBeat(scene) }, 0));
  const recording = recordings.get(of);
  for (const moment of moments) recording?.add(moment);
}

export function onBranches(branches: BranchesView): void {
  const known = new Set(branches.branches.map(({ id }) => id));
  for (const id of recordings.keys()) if (!known.has(id)) recordings.delete(id);
  useCluster.setState({ branches });
}

/** Puts another picture on the stage than that of the cluster's now. */
export function show(instant: Instant, looking: Looking | null, beat?: CaptionView): void {
  const recording = recorded();
  if (!recording) return;
  const { folded, messages } = recording.at(instant);
  if (beat) folded.scene.beat = beat;
  keepLists(folded, listsOf(useCluster.getState()));
  clearMessages();
  displayClock.reset(instant, performance.now());
  addMessages(messages);
  useCluster.setState(({ frame }) => ({ folded, looking, frame: frame + 1 }));
  wake();
}

/** Shows the cluster's now again. */
export function showNow(): void {
  const recording = recorded();
  if (!recording) return;
  clearMessages();
  displayClock.reset(useCluster.getState().clock, performance.now());
  useCluster.setState(({ frame }) => ({ folded: recording.head, looking: null, frame: frame + 1 }));
  wake();
}

/** Lets the picture go on from where it is by what was recorded. */
export function goOn(folded: Folded, moments: readonly Moment[], looking: Looking): void {
  for (const { delta, messages } of moments) {
    applyDelta(folded, delta);
    addMessages(messages);
  }
  displayClock.frame(looking, performance.now());
  useCluster.setState(({ frame }) => ({ looking, frame: frame + 1 }));
  wake();
}

/** Where the pods of the picture stand: whoever goes on from it finds them there. */
export function places(folded: Folded | null): Places {
  const found: Record<string, readonly [string, number]> = {};
  for (const { uid, node, slot } of Object.values(folded?.scene.pods ?? {})) found[uid] = [node, slot];
  return found;
}
