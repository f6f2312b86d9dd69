/** Combines a slide's text with its history into a moment. Pure, so that a change of words needs no replay. */
import { pathOfPlace } from "../../../../shared/contracts/components";
import type { Excerpt, SlideText } from "../../../../shared/contracts/slides";
import { DEFAULT_VIEW } from "../../../../shared/contracts/views";
import { problemText } from "../../../i18n/format-problems";
import { moveMessages } from "../../../i18n/moves";
import type { WrittenPicture, WrittenSlide, WrittenStep } from "../../../lessons/deck/deck";
import { withNames } from "../../../lessons/judge/check-evaluator";
import type { MoveFailure } from "../../core/moves/moves";
import { detailOf, type Moment, type MomentStep, type StepDetails } from "../../core/session/moment";
import type { MomentView } from "../../core/session/moment-view";
import type { RecordingPlan, ScriptRun } from "../../core/slides/run-script";
import { viewOf } from "./view-data";

export type MomentContent = Omit<Moment, "origin">;

/** The history that a slide's steps refer to: that of its moves, or of its `session` block. */
export interface SlideHistory extends Pick<
  ScriptRun,
  "session" | "start" | "end" | "names" | "shortNames" | "traces"
> {
  readonly view?: MomentView;
  /** The views that `view=1` and so on name. */
  readonly views?: readonly Partial<MomentView>[];
}

/** The end of an error names its cause, and this much of it fits on a slide. */
const MAX_REASON_LENGTH = 100;

export function failureMessage(failure: MoveFailure): string {
  const words = moveMessages();
  if (failure.kind === "vain")
    return [words.timedOut(failure.condition.text), failure.error?.slice(0, MAX_REASON_LENGTH)]
      .filter(Boolean)
      .join(" ");
  if (failure.kind === "nameless") return words.noValue(failure.name);
  const reason = failure.said.trim();
  const end =
    reason.length > MAX_REASON_LENGTH ? reason.slice(-MAX_REASON_LENGTH).replace(/^\S*/, "…") : reason;
  return words.failed(failure.move.split("\n", 1)[0] ?? "", end);
}

/** Words name a pod as the picture does. Code needs its full name. */
const fillWords = (text: string, { names, shortNames }: SlideHistory): string =>
  text
    .split("`")
    .map((piece, i) => withNames(piece, i % 2 === 0 ? shortNames : names))
    .join("`");

/** A choice of `show` replaces whatever else would cover the picture. */
function withShow(base: MomentView, { show }: WrittenPicture, fill: (text: string) => string): MomentView {
  if (!show) return base;
  const { view, inside, show: part, service = "" } = show;
  // A component opens on top of the diagram, and the chart below it.
  const keepsDiagram = inside !== undefined || view === "gap";
  return {
    ...base,
    ...(!keepsDiagram && { diagram: typeof view === "object" ? view : DEFAULT_VIEW, camera: null }),
    gap: view === "gap",
    systemPods: part === "system",
    zones: part === "zones",
    providerMachines: part === "provider",
    addresses: part === "addresses" ? service : null,
    tour: null,
    inside: inside ? { path: fill(pathOfPlace(inside)), station: null, showsDetails: false } : null,
  };
}

function withPicture(base: MomentView, picture: WrittenPicture, { names, traces }: SlideHistory): MomentView {
  const view = withShow(base, picture, (text) => withNames(text, names));
  const { show, parts, adds, loops, hide, station, request, stop, status } = picture;
  const isTour = show?.view === "request" || request !== undefined || stop !== undefined;
  const trace = request === undefined ? (view.tour?.trace ?? traces[0]) : traces[request];
  const drawn = parts ?? view.diagram.parts;
  const hiddenKinds = hide ?? view.diagram.hiddenKinds;
  const diagram = isTour && !view.tour ? DEFAULT_VIEW : view.diagram;
  const canHide = view.inside !== null || ["objects", "machines", "loops"].includes(diagram.view);
  return {
    ...view,
    diagram: {
      ...diagram,
      ...(canHide && hiddenKinds && { hiddenKinds }),
      ...(diagram.view === "loops" && {
        ...(drawn && { parts: [...new Set([...drawn, ...(adds ?? [])])] }),
        ...(adds && { newParts: adds }),
        ...(loops && { loops }),
      }),
    },
    ...(view.inside && station !== undefined && { inside: { ...view.inside, station: { station } } }),
    ...(isTour && (trace !== undefined || view.tour) && { tour: { ...view.tour, trace, stop: stop ?? 0 } }),
    ...(status && { status }),
  };
}

function viewOfStep(
  slide: WrittenSlide,
  step: WrittenStep | undefined,
  isOpening: boolean,
  history: SlideHistory,
): MomentView {
  const { adds, parts } = slide.picture;
  // New parts are highlighted as the slide opens, and then stay.
  const inherited = isOpening
    ? slide.picture
    : { ...slide.picture, adds: undefined, parts: parts && [...parts, ...(adds ?? [])] };
  const kept = { ...(history.view ?? viewOf({})), ...history.views?.[step?.kept ?? -1] };
  const { show: _show, ...choices } = inherited;
  const view = withPicture(kept, inherited, history);
  return step ? withPicture(view, { ...choices, ...step.picture }, history) : view;
}

function instantOf(
  { at }: WrittenStep,
  { start, end, names }: SlideHistory,
): Pick<MomentStep, "beat" | "time" | "when"> {
  if (at.kind === "caption") return { beat: at.key };
  if (at.kind === "when") return { when: withNames(at.condition, names) };
  if (at.kind === "after") return { time: start.time + Math.round(at.seconds * 1e6) };
  return at.kind === "end" ? { time: end.time } : {};
}

function wordsOf(
  slide: WrittenSlide,
  step: WrittenStep | undefined,
  history: SlideHistory,
): StepDetails & Pick<MomentStep, "text"> {
  const fill = (text: string): string => withNames(text, history.names);
  const fillText = ({ sentence, more }: SlideText): SlideText => ({
    sentence: fillWords(sentence, history),
    more: fillWords(more, history),
  });
  const { body } = step ?? {};
  const yaml = step?.command === undefined && !body ? (step?.picture.yaml ?? slide.picture.yaml) : undefined;
  return {
    row: step?.row,
    stepBody: body && { ...body, markdown: fillWords(body.markdown, history) },
    text: step?.text && fillText(step.text),
    yaml: yaml?.length ? yaml.map((one): Excerpt => ({ ...one, name: fill(one.name) })) : undefined,
    command: step?.command && fill(step.command),
    mark: step?.marks?.map(({ text }) => fill(text)),
    markRows: step?.marks?.map(({ row }) => row),
    isTerminal: step?.isTerminal,
    point: step?.point.length ? step.point.map(fill) : undefined,
    claims: step?.claims.length ? step.claims.map(fill) : undefined,
  };
}

function problemsOf(
  { problems, picture, steps }: WrittenSlide,
  { traces, view }: SlideHistory,
): readonly string[] {
  const words = moveMessages();
  const lacksRequest = [picture, ...steps.map((step) => step.picture)].some(
    ({ show, request, stop }) =>
      (show?.view === "request" || (request ?? stop) !== undefined) && (request ?? 0) >= traces.length,
  );
  return [
    ...problems.map((problem) => words.atLine(problem.line, problemText(problem))),
    ...(lacksRequest && !view?.tour && problems.length === 0 ? [words.noRequest] : []),
  ];
}

/** A slide with errors shows them instead of a picture that its author may not mean. */
export function writtenMoment(slide: WrittenSlide, history: SlideHistory): MomentContent {
  const { title, notes, minutes, question, body, prose, steps } = slide;
  const { session, start, end } = history;
  const fill = (text: string): string => fillWords(text, history);
  const problems = problemsOf(slide, history);
  const common = {
    session,
    minutes,
    line: slide.lines.first,
    title: fill(title),
    notes: fill(notes),
    prose: fill(prose) || undefined,
    question: question && { ...question, text: fill(question.text), answers: question.answers.map(fill) },
    problems: problems.length > 0 ? problems : undefined,
    isSkipped: slide.isSkipped || undefined,
  };
  if (body || slide.isBroken)
    return { ...common, time: end.time, view: viewOf({}), body: body ?? { markdown: "", isTitle: false } };
  const [opening, ...rest] = steps;
  const { time, done } = opening?.at.kind === "end" ? end : start;
  const view = viewOfStep(slide, opening, true, history);
  // A step replaces only the members that it has.
  const defaults = typeof view.addresses === "string" && { addresses: null };
  const firstPicture = steps.find((step) => !step.body);
  const listed = rest.map((step): MomentStep => ({
    ...instantOf(step, history),
    ...wordsOf(slide, step, history),
    view: { ...defaults, ...viewOfStep(slide, step, step === firstPicture, history) },
  }));
  return {
    ...common,
    ...wordsOf(slide, opening, history),
    time,
    view,
    plays: { done, steps: !opening || rest[0]?.at.kind === "captions" ? undefined : listed },
  };
}

/** The history of a slide whose moves have not run: it starts at 0, and ends at `end`. */
export const blankHistory = (end: number): SlideHistory => ({
  session: "",
  names: {},
  shortNames: {},
  traces: [],
  start: { time: 0, done: 0 },
  end: { time: end, done: 0 },
});

/** The frames that a slide's steps need, as far as that is known before its moves run. */
export function planOf(slide: WrittenSlide): RecordingPlan {
  const { forLoops = false, beatsFrom, times } = detailOf(writtenMoment(slide, blankHistory(Infinity)));
  return { forLoops, offsets: beatsFrom?.time === 0 ? times?.filter((time) => time < Infinity) : undefined };
}
