/** A moment: one branch of a session up to an instant, and the view of it. Import this from lazy code only. */
import { pathOfPlace, placeOfPath, type InsideState } from "../../../../shared/contracts/components";
import type { ImageTable } from "../../../../shared/contracts/images";
import type {
  Excerpt,
  SlideBody,
  SlideQuestion,
  SlideText,
  StepBody,
} from "../../../../shared/contracts/slides";
import type { ViewState } from "../../../../shared/contracts/views";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { SeekCancelledError } from "../../../worker/client/client";
import { prepareSession, type PreparedSession } from "../../../worker/client/prepared-session";
import type { CaptionView } from "../../../worker/protocol/protocol";
import type { RecordingDetail } from "../../../worker/protocol/recording-detail";
import { currentScene, isHeld, useCluster } from "../scene/cluster-store";
import { sandboxHandler } from "./code-consent";
import { currentRecording, showPresent } from "../scene/displayed-scene";
import { ENTITY_KINDS, type Entity } from "../navigation/entity-mark";
import {
  closeLayer,
  getDockTab,
  getLayer,
  navigate,
  select,
  showDiagram,
  showGap,
  updateDiagram,
  useNavigation,
} from "../navigation/navigation";
import type { LayerOf } from "../navigation/layers";
import type { Instant } from "../scene/recording";
import { adoptSession, openSession } from "./session-startup";
import { lookAtExactTime } from "../playback/time-navigation";
import { recentre, showSystemPods, takeCamera, toggleTruth, useUi, type Camera } from "../settings/ui-store";
import { sendToWorker } from "./worker-connection";
import { restoreMapDetails, useMapDetails, type MapDetails } from "../settings/map-details";

export interface MomentView extends MapDetails {
  readonly diagram: ViewState;
  readonly selected: Entity | null;
  readonly camera: Camera | null;
  /** The tour of the request `trace`, or else of the last action. */
  readonly tour: Omit<LayerOf<"tour">, "name"> | null;
  /** `path` is as in an address. */
  readonly inside: {
    readonly path: string;
    readonly round?: number | undefined;
    readonly detail?: string | undefined;
    readonly station: InsideState["told"];
    readonly showsDetails: boolean;
  } | null;
  /** Identifies the displayed caption, since several can belong to one instant. */
  readonly beat: { readonly key: string; readonly at: number } | null;
  readonly gap: boolean;
  readonly systemPods: boolean;
  /** False if the actual state of the machines is hidden. */
  readonly truth: boolean;
  /** Shows the status line, which a prepared step otherwise omits. */
  readonly status?: boolean | undefined;
}

/** The parts of a step, or of a moment's opening, that only a deck in Markdown has. */
export interface StepDetails {
  /** Replaces the picture, for this step only. */
  readonly stepBody?: StepBody | undefined;
  /** Fields of live objects, shown beside the picture. */
  readonly yaml?: readonly Excerpt[] | undefined;
  /** A read-only command line, shown with its output instead of `yaml`. */
  readonly command?: string | undefined;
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

export interface Moment extends StepDetails {
  readonly title: string;
  /** Speaker notes, as plain text. */
  readonly notes: string;
  /** The time that the speaker plans for it. */
  readonly minutes?: number | undefined;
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
  /** The moment opens after `done` commands, and the rest of its session follows in steps: by default, every beat. */
  readonly plays?: { readonly done: number; readonly steps?: readonly MomentStep[] | undefined } | undefined;
}

export function currentView(): MomentView {
  const { diagram, selected } = useNavigation.getState();
  const { camera, systemPods, truth } = useUi.getState();
  const [tour, inside, beat] = [getLayer("tour"), getLayer("inside"), currentScene()?.beat];
  return {
    ...{ diagram, camera, systemPods, truth },
    ...useMapDetails.getState(),
    selected: selected && ENTITY_KINDS[selected.kind].keeps ? selected : null,
    tour: tour ? { stop: tour.stop, offset: tour.offset, trace: tour.trace } : null,
    inside: inside
      ? {
          path: pathOfPlace(inside.place),
          round: inside.place.round ?? inside.station?.round,
          detail: inside.place.detail,
          station: inside.station,
          showsDetails: inside.showsDetails,
        }
      : null,
    beat: beat ? { key: beat.key, at: beat.at } : null,
    gap: getDockTab() === "gap",
  };
}

/** The displayed state as a moment without title and notes. Changes nothing. Its session lasts until `end`. */
export async function captureMoment(end?: Instant): Promise<Moment> {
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

/** A replay ends with its latest caption, which need not be the one that was displayed. */
function restoreBeat(wanted: MomentView["beat"], hasOwnText: boolean): void {
  const recording = currentRecording();
  const matches = (caption: CaptionView | null): boolean =>
    caption?.key === wanted?.key && caption?.at === wanted?.at;
  if (!recording || useCluster.getState().looking || matches(recording.head.scene.beat)) return;
  const beat =
    hasOwnText && !wanted
      ? null
      : [...recording.captions, ...recording.beatsBetween(0, Infinity)].findLast(matches);
  if (beat === undefined) return;
  recording.head.scene.beat = beat;
  showPresent();
}

/** Restores a moment's time and view. Its session must be open. */
export function showMomentView({
  time,
  view,
  text,
  question,
}: Pick<Moment, "time" | "view" | "text" | "question">): void {
  // A tour sets the time of each stop itself.
  if (!view.tour) lookAtExactTime(time);
  restoreBeat(view.beat, (text ?? question) !== undefined);
  showView(view);
}

export function showView(view: MomentView): void {
  const { diagram, selected, camera, tour, inside } = view;
  closeLayer("tour");
  showDiagram(diagram.view);
  updateDiagram(diagram);
  showGap(view.gap);
  showSystemPods(view.systemPods);
  restoreMapDetails(view);
  if (useUi.getState().truth !== view.truth) toggleTruth();
  if (tour) navigate({ type: "open", layer: { name: "tour", ...tour } });
  const place = inside && placeOfPath(inside.path);
  if (inside && place) {
    const { round, detail, station, showsDetails } = inside;
    navigate({
      type: "open",
      layer: { name: "inside", place: { ...place, round, detail }, station, showsDetails },
    });
  }
  select(selected);
  if (camera) takeCamera(camera);
  else recentre();
}

/** A tour's stops are milliseconds apart, so its session needs a detailed recording. */
const hasTour = ({ view }: Moment): boolean => view.tour !== null;

function detailOf(moment: Moment): RecordingDetail {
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

let prepared: readonly (PreparedSession & { readonly moment: Moment })[] = [];

export const isSameReplay = (a: Moment, b: Moment): boolean =>
  a.session === b.session && a.origin === b.origin && deepEqual(detailOf(a), detailOf(b));

const findPrepared = (moment: Moment): PreparedSession | undefined =>
  prepared.find((one) => isSameReplay(one.moment, moment));

/** Replays a moment in a worker of its own, so that `openMoment` need not. @returns whether it is ready */
export function prepareMoment(moment: Moment): Promise<boolean> {
  const known = findPrepared(moment);
  if (known) return known.opened;
  const session = prepareSession(
    { t: "open", text: moment.session, withStandby: false, detail: detailOf(moment) },
    moment.origin === "external",
  );
  prepared = [...prepared, { ...session, moment }];
  return session.opened;
}

/** The run of a moment that is ready. */
export const preparedRun = (moment: Moment): ReturnType<PreparedSession["run"]> =>
  findPrepared(moment)?.run();

/** Gives up the workers of all other prepared moments. */
export function retainPrepared(moments: readonly Moment[]): void {
  const retained = new Set(moments.map(findPrepared));
  for (const one of prepared) if (!retained.has(one)) one.discard();
  prepared = prepared.filter((one) => retained.has(one));
}

/**
 * Replaces the session with a moment's, paused at its end. Rejects without changing anything if the moment is
 * invalid, or is discarded while it is still being prepared.
 * @param onPrepared runs while the old session still exists
 */
export async function openMoment(moment: Moment, onPrepared?: () => Promise<unknown>): Promise<void> {
  const { session, origin } = moment;
  const ready = findPrepared(moment);
  const isOpened = await ready?.opened;
  await onPrepared?.();
  if (ready && ready !== findPrepared(moment))
    throw new SeekCancelledError("the prepared moment was discarded");
  prepared = prepared.filter((one) => one !== ready);
  if (ready && isOpened) await adoptSession(session, origin, ready.handOver);
  else await openSession(session, origin, { withStandby: false, detail: detailOf(moment) });
}
