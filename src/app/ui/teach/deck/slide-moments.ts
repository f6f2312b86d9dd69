/** Gives a deck's slides their histories and their recordings. */
import { create } from "zustand";
import { DECK_LIMITS } from "../../../../shared/contracts/slides";
import { problemText } from "../../../i18n/format-problems";
import { moveMessages } from "../../../i18n/moves";
import type { SlideScript, WrittenSlide } from "../../../lessons/deck/deck";
import type { Moment } from "../../core/session/moment";
import { loadOutputs, recordedOutputs } from "../../core/slides/command-output";
import type { ScriptRun } from "../../core/slides/run-script";
import type { Deck, DeckSlide } from "./deck-list";
import { keptMoment, readSessionBlock, type DeckMoment, type KeptData } from "./kept-slide";
import { findOrRecord, findRecorded, putRecorded, type RecordedSlide } from "./recordings/cache";
import { recordingKey } from "./recordings/key";
import { failureMessage, planOf, writtenMoment } from "./written-moment";

/** By the block's line. */
const unpacked = new Map<string, KeptData>();
const moments = new WeakMap<DeckSlide, DeckMoment>();
/** By script and origin, for the visit. A history has a few kilobytes. */
export const useRuns = create<ReadonlyMap<string, ScriptRun>>()(() => new Map());
const keys = new WeakMap<DeckSlide, string>();

const sessionLineOf = ({ session, isBroken }: WrittenSlide): string | undefined =>
  isBroken ? undefined : session;

/** The moves of a slide with errors may be incomplete, so none is run. */
const scriptOf = ({ script, isBroken }: WrittenSlide): SlideScript =>
  isBroken ? { cluster: script.cluster, earlier: [], setup: [], played: [] } : script;

const runKeyOf = ({ presented, origin }: DeckSlide): string => JSON.stringify([scriptOf(presented), origin]);

/** Undefined for a kept slide, and until the moves have run. */
export const runOf = (slide: DeckSlide, runs = useRuns.getState()): ScriptRun | undefined =>
  sessionLineOf(slide.presented) === undefined ? runs.get(runKeyOf(slide)) : undefined;

export function keyOf(slide: DeckSlide): string {
  const key = keys.get(slide) ?? recordingKey(slide.presented, slide.origin);
  keys.set(slide, key);
  return key;
}

function contentOf(slide: DeckSlide): Omit<DeckMoment, "id" | "origin" | "thumbnail"> | undefined {
  const { presented } = slide;
  const line = sessionLineOf(presented);
  const kept = line === undefined ? undefined : unpacked.get(line);
  if (kept) return keptMoment(presented, kept);
  const run = runOf(slide);
  if (!run) return undefined;
  const moment = writtenMoment(presented, run);
  const failed = [...run.failures.setup, ...run.failures.played].map(failureMessage);
  return {
    ...moment,
    outline: "",
    ...(failed.length > 0 && { problems: [...failed, ...(moment.problems ?? [])] }),
  };
}

/** Undefined until this slide, or one with the same cluster and moves, has been loaded. */
export function knownMoment(slide: DeckSlide): DeckMoment | undefined {
  const known = moments.get(slide);
  const content = known ? undefined : contentOf(slide);
  if (!content) return known;
  const { id, origin, thumbnail, images } = slide;
  const moment = { ...content, id, origin, thumbnail, ...(images && { images }) };
  moments.set(slide, moment);
  return moment;
}

async function record(slide: DeckSlide, signal: AbortSignal): Promise<RecordedSlide> {
  const { recordMoment, recordScript } = await import("./recordings/record");
  const { presented, origin } = slide;
  if (sessionLineOf(presented) !== undefined || runOf(slide))
    return { ...(await recordMoment(await loadMoment(slide), signal)), run: runOf(slide) };
  const momentOf = (run: ScriptRun): Moment => ({ ...writtenMoment(presented, run), origin });
  return recordScript({ script: scriptOf(presented), plan: planOf(presented), origin, momentOf }, signal);
}

function withRun(slide: DeckSlide, recorded: RecordedSlide): RecordedSlide {
  if (recorded.run && !runOf(slide))
    useRuns.setState(new Map(useRuns.getState()).set(runKeyOf(slide), recorded.run), true);
  return recorded;
}

const loadSlide = async (slide: DeckSlide, signal?: AbortSignal): Promise<RecordedSlide> =>
  withRun(slide, await findOrRecord(keyOf(slide), (own) => record(slide, own), signal));

/** Rejects with a message for the user if the slide's session is damaged, or its cluster cannot run. */
export async function loadMoment(slide: DeckSlide, signal?: AbortSignal): Promise<DeckMoment> {
  const known = knownMoment(slide);
  if (known) return known;
  const line = sessionLineOf(slide.presented);
  if (line === undefined) await loadSlide(slide, signal);
  else {
    const data = await readSessionBlock(line);
    if (unpacked.size > DECK_LIMITS.slides) unpacked.clear();
    unpacked.set(line, data);
  }
  return loadMoment(slide);
}

/** Like `loadMoment`, with the recording. The outputs of its commands may follow later. */
export async function loadRecorded(slide: DeckSlide, signal?: AbortSignal): Promise<DeckMoment> {
  const { recording } = await loadSlide(slide, signal);
  return { ...(await loadMoment(slide)), recording };
}

/** True if `loadRecorded` needs no simulation. */
export const isRecorded = async (slide: DeckSlide): Promise<boolean> =>
  (await findRecorded(keyOf(slide))) !== undefined;

/** Records a slide, and adds the outputs of its commands, each of which needs a replay. */
export async function completeRecording(slide: DeckSlide, signal?: AbortSignal): Promise<RecordedSlide> {
  const recorded = await loadSlide(slide, signal);
  const { recording, commands } = recorded;
  if (!recording || recording.outputs) return recorded;
  const moment = await loadMoment(slide);
  // One at a time, so that the displayed step's command waits for at most one.
  for (const command of commands) await loadOutputs(moment, [command], () => !signal?.aborted);
  const outputs = recordedOutputs(moment, commands);
  return outputs
    ? putRecorded(keyOf(slide), { ...recorded, recording: { ...recording, outputs } })
    : recorded;
}

/** For a file or an export, which must not silently contain the last version of a slide that now has errors. */
export function requireCurrent(slide: DeckSlide): DeckSlide {
  const [problem] = slide.written.problems;
  if (problem) throw new Error(moveMessages().atLine(problem.line, problemText(problem)));
  return slide;
}

/** One at a time, since each may need a worker. */
export async function momentsOf({ slides }: Pick<Deck, "slides">): Promise<readonly DeckMoment[]> {
  const all: DeckMoment[] = [];
  for (const slide of slides) all.push(await loadMoment(requireCurrent(slide)));
  return all;
}
