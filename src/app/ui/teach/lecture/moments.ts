/** Makes a deck of the lecture's slides. */
import { ENGINE } from "../../../../cluster/history/engine";
import { writeSession } from "../../../../cluster/history/saved-session";
import type { Lecture, LectureSlide, LectureStep } from "../../../lessons/lecture/lecture";
import { timelineOf } from "../../../lessons/lecture/timeline";
import { viewOf } from "../deck/deck-file";
import type { DeckMoment } from "../deck/edits";
import type { MomentStep } from "../../core/session/moment";

/** A slide traces at most one request. */
const FIRST_TRACE = 1;

function momentStepOf({ at, text, view, inside, stop, showsStatus }: LectureStep, end: number): MomentStep {
  return {
    ...(at === "end" ? { time: end } : at !== "same" && { beat: at }),
    text,
    view: {
      diagram: view,
      status: showsStatus,
      ...(inside && {
        inside: { path: inside.component, station: { station: inside.station }, showsDetails: false },
      }),
      ...(stop !== undefined && { tour: { trace: FIRST_TRACE, stop } }),
    },
  };
}

function momentOf(slide: LectureSlide): DeckMoment {
  const { id, title, text, question, notes, minutes, cluster, view, steps } = slide;
  const { entries, start, end } = timelineOf(slide);
  const { done, time } = steps[0]?.at === "end" ? { done: entries.length, time: end } : start;
  const branch = { name: "", time: end, engine: ENGINE, entries, checkpoints: [] };
  return {
    ...{ id: `lecture-${id}`, title, text, question, notes, minutes, time, thumbnail: "", outline: "" },
    origin: "own",
    session: writeSession({ config: cluster, current: 0, lines: [branch] }),
    view: { ...viewOf({}), diagram: view, ...(steps[0]?.showsStatus && { status: true }) },
    plays: { done, steps: steps.slice(1).map((step) => momentStepOf(step, end)) },
  };
}

export const momentsOfLecture = ({ slides }: Lecture): readonly DeckMoment[] => slides.map(momentOf);
