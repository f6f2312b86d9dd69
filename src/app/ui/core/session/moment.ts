/** A moment: one branch of a session up to an instant, and the view of it. Import this from lazy code only. */
import type { ImageTable } from "../../../../shared/contracts/images";
import type {
  Excerpt,
  SlideBody,
  SlideQuestion,
  SlideText,
  StepBody,
} from "../../../../shared/contracts/slides";
import { deepEqual } from "../../../../shared/data/deep-equal";
import type { RequestOf } from "../../../worker/protocol/protocol";
import type { RecordingDetail } from "../../../worker/protocol/recording-detail";
import type { SlideRecording } from "../../../worker/protocol/slide-recording";
import { currentScene, isHeld, useCluster } from "../scene/cluster-store";
import { finishFlight } from "../scene/flight";
import { sandboxHandler } from "./code-consent";
import type { Instant } from "../scene/recording";
import { OWN, type Activity } from "./activities";
import { currentView, type MomentView } from "./moment-view";
import { sessionOf } from "./recordings/displayed";
import { unpackRecording, type PackedRecording } from "./recordings/format";
import { enterStage } from "./stage";
import { sendToWorker } from "./worker-connection";

/** The parts of a step, or of a moment's opening, that only a deck in Markdown has. */
export interface StepDetails {
  /** Replaces the picture, for this step only. */
  readonly stepBody?: StepBody | undefined;
  /** Fields of live objects, shown beside the picture. */
  readonly yaml?: readonly Excerpt[] | undefined;
  /** A read-only command line, shown with its output instead of `yaml`. */
  readonly command?: string | undefined;
  /** The texts that are highlighted in its output. */
  readonly mark?: readonly string[] | undefined;
  /** Their lines in the slide's text, from 0. */
  readonly markRows?: readonly number[] | undefined;
  /** The command and its output replace the picture. */
  readonly isTerminal?: boolean | undefined;
  /** The targets that are marked in the picture, each as in a `point:` line. */
  readonly point?: readonly string[] | undefined;
  /** Conditions that state what the step's words claim. */
  readonly claims?: readonly string[] | undefined;
  /** The step's line in its slide's text, from 0. */
  readonly row?: number | undefined;
}

/** One press of a moment that plays. Without `beat`, `time` or `when`, it keeps the instant of the step before. */
export interface MomentStep extends StepDetails {
  /** Shows the first later instant at which this condition holds. */
  readonly when?: string | undefined;
  /** Shows the next beat with this key, after the step before. */
  readonly beat?: string | undefined;
  /** Shows this time, in virtual microseconds, without a beat. */
  readonly time?: number | undefined;
  /** Replaces these members of the moment's view, for this step only. */
  readonly view?: Partial<MomentView> | undefined;
  /** Replaces the caption. */
  readonly text?: SlideText | undefined;
}

export interface MomentRecording extends PackedRecording {
  /** The outputs of its steps' commands, as far as they were known. */
  readonly outputs?: Readonly<Record<string, string>>;
}

export interface Moment extends StepDetails {
  readonly title: string;
  /** Speaker notes, as plain text. */
  readonly notes: string;
  /** The time that the speaker plans for it. */
  readonly minutes?: number | undefined;
  /** The line of its heading in a Markdown deck. */
  readonly line?: number | undefined;
  /** The clicker and exports pass it. */
  readonly isSkipped?: boolean | undefined;
  /** A saved session with one branch. It ends at `time`, unless a tour or `plays` needs the rest. */
  readonly session: string;
  /** The displayed time, in virtual microseconds. */
  readonly time: number;
  readonly view: MomentView;
  /** A controller in an external moment runs only after the user agrees. */
  readonly origin: "own" | "external";
  /** Displayed in the caption's place until the moment plays. */
  readonly text?: SlideText | undefined;
  /** Asked before the moment plays. Its last step names the correct answer. */
  readonly question?: SlideQuestion | undefined;
  /** Makes it a text slide, whose cluster is not drawn. */
  readonly body?: SlideBody | undefined;
  /** The handout's text, in Markdown. */
  readonly prose?: string | undefined;
  /** The images of its deck. */
  readonly images?: ImageTable | undefined;
  /** Messages about errors in its text, and about moves that failed. */
  readonly problems?: readonly string[] | undefined;
  /** Set if the teacher has changed the slide's moves. Such a moment is part of no deck. */
  readonly changes?: readonly string[] | undefined;
  /** Draws it without a cluster. No file has it. */
  readonly recording?: MomentRecording | undefined;
  /** The moment opens after `done` commands, and the rest of its session follows in steps: by default, every beat. */
  readonly plays?: { readonly done: number; readonly steps?: readonly MomentStep[] | undefined } | undefined;
}

/** The displayed state as a moment without title and notes. Tokens arrive first. Its session lasts until `end`. */
export async function captureMoment(end?: Instant): Promise<Moment> {
  finishFlight();
  const state = useCluster.getState();
  const { clock, looking } = state;
  const view = currentView();
  const isBehind = isHeld(state) || clock.aheadOfBeat;
  const time = Math.floor(looking?.time ?? (isBehind ? currentScene()?.time : undefined) ?? clock.time);
  const upTo = view.tour ? { done: clock.done, time: clock.time } : { done: (looking ?? clock).done, time };
  const origin = sandboxHandler.needsConsent() ? "external" : "own";
  return {
    title: "",
    notes: "",
    session: await sendToWorker({ t: "save", upTo: end ?? upTo }),
    time,
    view,
    origin,
  };
}

/** A tour's stops are milliseconds apart, so its session needs a detailed recording. */
const hasTour = ({ view }: Pick<Moment, "view">): boolean => view.tour !== null;

export function detailOf(moment: Pick<Moment, "plays" | "time" | "view">): RecordingDetail {
  const { plays, time } = moment;
  if (!plays) return { forTour: hasTour(moment) };
  const { done, steps = [] } = plays;
  return {
    forTour: [moment, ...steps].some(({ view }) => view?.tour && view.tour.trace === undefined),
    forLoops: moment.view.diagram.view === "loops",
    beatsFrom: { done, time },
    times: [...new Set([time, ...steps.flatMap((step) => step.time ?? [])])].toSorted((a, b) => a - b),
  };
}

export const isSameReplay = (a: Moment, b: Moment): boolean =>
  a.session === b.session && a.origin === b.origin && deepEqual(detailOf(a), detailOf(b));

/** The request that replays a moment, and posts its frames. */
export const openingOf = (moment: Moment): RequestOf<"open"> => ({
  t: "open",
  text: moment.session,
  withStandby: false,
  detail: detailOf(moment),
});

/** The displayed slide's, and those of the slides before and after it. */
const MAX_UNPACKED = 3;
/** By id, the most recently used last. */
const unpacked = new Map<string, Promise<SlideRecording>>();

/** Call it in advance for the recording that is likely to open next. */
export function unpackOnce(recording: PackedRecording): Promise<SlideRecording> {
  const result = unpacked.get(recording.id) ?? unpackRecording(recording);
  unpacked.delete(recording.id);
  unpacked.set(recording.id, result);
  for (const id of [...unpacked.keys()].slice(0, -MAX_UNPACKED)) unpacked.delete(id);
  return result;
}

/**
 * Replaces the session with a moment's, paused at its end. Rejects without changing anything if the moment is invalid.
 * @param load gives the request that opens the live cluster behind its recording
 */
export async function openMoment(
  moment: Moment,
  activity: Activity = OWN,
  load: () => Promise<RequestOf<"open">> = () => Promise.resolve(openingOf(moment)),
): Promise<void> {
  const { session: text, origin, recording } = moment;
  const recorded = recording && sessionOf(recording, await unpackOnce(recording), { load });
  const options = { withStandby: false, detail: detailOf(moment) };
  await enterStage(activity, { type: "saved", text, origin, options, recorded });
}
