/** Gives a deck's slides their histories, by running their moves or unpacking their sessions. */
import { DECK_LIMITS } from "../../../../shared/contracts/slides";
import { problemText } from "../../../i18n/format-problems";
import { moveMessages } from "../../../i18n/moves";
import type { SlideScript, WrittenSlide } from "../../../lessons/deck/deck";
import { knownRun, runScript, type ScriptRun } from "../../core/slides/run-script";
import type { Deck, DeckSlide } from "./catalog";
import { keptMoment, readSessionBlock, type DeckMoment, type KeptData } from "./kept-slide";
import { failureMessage, writtenMoment } from "./written-moment";

/** By the block's line. */
const unpacked = new Map<string, KeptData>();
const moments = new WeakMap<DeckSlide, DeckMoment>();

const sessionLineOf = ({ session, problems }: WrittenSlide): string | undefined =>
  problems.length > 0 ? undefined : session;

/** The moves of a slide with errors may be incomplete, so none is run. */
const scriptOf = ({ script, problems }: WrittenSlide): SlideScript =>
  problems.length > 0 ? { cluster: script.cluster, earlier: [], setup: [], played: [] } : script;

/** Undefined for a kept slide, and until the moves have run. */
export const runOf = ({ presented, origin }: DeckSlide): ScriptRun | undefined =>
  sessionLineOf(presented) === undefined ? knownRun(scriptOf(presented), origin) : undefined;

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

/** Rejects with a message for the user if the slide's session is damaged, or its cluster cannot run. */
export async function loadMoment(slide: DeckSlide, signal?: AbortSignal): Promise<DeckMoment> {
  const known = knownMoment(slide);
  if (known) return known;
  const { presented, origin } = slide;
  const line = sessionLineOf(presented);
  if (line === undefined) await runScript(scriptOf(presented), origin, signal);
  else {
    const data = await readSessionBlock(line);
    if (unpacked.size > DECK_LIMITS.slides) unpacked.clear();
    unpacked.set(line, data);
  }
  return loadMoment(slide);
}

/** For a file or an export, which must not silently contain the last version of a slide that now has errors. */
export async function loadCurrentMoment(slide: DeckSlide, signal?: AbortSignal): Promise<DeckMoment> {
  const [problem] = slide.written.problems;
  if (problem) throw new Error(moveMessages().atLine(problem.line, problemText(problem)));
  return loadMoment(slide, signal);
}

/** One at a time, since each may need a worker. */
export async function momentsOf({ slides }: Pick<Deck, "slides">): Promise<readonly DeckMoment[]> {
  const all: DeckMoment[] = [];
  for (const slide of slides) all.push(await loadCurrentMoment(slide));
  return all;
}
