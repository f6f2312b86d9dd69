/** Lists and shows the steps of the open moment, for the page and the export's frame. Import this lazily. */
import { asForwardPress } from "../scene/flight";
import { labIdsIn } from "../../../../shared/contracts/assignment";
import {
  linkedHomework,
  type SlideCode,
  type SlideText,
  type StepBody,
} from "../../../../shared/contracts/slides";
import { imageIdsIn } from "../../../../shared/text/image-references";
import { absentMarks } from "../../../../shared/text/marked-output";
import { formatCaption } from "../../../i18n/captions";
import { moveMessages } from "../../../i18n/moves";
import { revealedParts } from "../../../lessons/deck/reveal";
import { ProblemCollector } from "../../../lessons/format/problem";
import { readTargets } from "../../../lessons/format/target";
import type { CaptionView, MarkView } from "../../../worker/protocol/protocol";
import { pinPresent } from "../playback/time-navigation";
import type { Step } from "../playback/tracks";
import { beatStepped, useCluster } from "../scene/cluster-store";
import { currentRecording } from "../scene/displayed-scene";
import type { Moment, MomentStep, StepDetails } from "../session/moment";
import { showMomentView, showView, type MomentView } from "../session/moment-view";
import type { Instant, Recording } from "../scene/recording";
import { slideShown, useSlide, type Slide } from "../session/slide";
import { knownOutput, loadOutputs, useOutputCount, type TimedCommand } from "./command-output";
import { firstInstantOf } from "./recorded-conditions";

interface Picture extends StepDetails {
  readonly instant: Instant;
  readonly beat: CaptionView | null;
  readonly view: MomentView;
  readonly text: SlideText | undefined;
}

export interface SlideStep extends Step, Picture, Pick<Slide, "question"> {}

type Position = Pick<Slide, "index" | "count">;

/** A moment's frames and actions. */
export interface OpenRun {
  readonly recording: Recording;
  readonly marks: readonly MarkView[];
}

function displayedRun(): OpenRun | undefined {
  const recording = currentRecording();
  return recording && { recording, marks: useCluster.getState().clock.marks };
}

/** The instant at a time, before the actions of that time that `previous` does not include. */
function instantAt(time: number, previous: Instant, marks: readonly MarkView[]): Instant {
  return { time, done: marks.find(({ at, done }) => at >= time && done >= previous.done)?.done ?? Infinity };
}

function playedPictures(
  { plays, view, yaml }: Moment,
  opening: Picture,
  { recording, marks }: OpenRun,
): Picture[] {
  let beats = recording.beatsOf({ at: opening.instant.time, done: opening.instant.done });
  let { instant, beat } = opening;
  const pictures: Picture[] = [];
  const steps: readonly MomentStep[] = plays?.steps ?? beats.map(({ key }) => ({ beat: key, yaml }));
  for (const { beat: wanted, time, when, view: changes, text, ...details } of steps) {
    const found = beats.find(({ key }) => key === wanted);
    if (found) {
      beat = found;
      instant = recording.instantOfBeat(beat);
      beats = beats.slice(beats.indexOf(beat) + 1);
    } else if (wanted !== undefined) continue;
    else if (time !== undefined || when !== undefined) {
      const next =
        time === undefined
          ? firstInstantOf(when ?? "", recording, opening.instant, instant)
          : instantAt(time, instant, marks);
      if (!next || (details.row !== undefined && next.time > recording.end.time)) continue;
      beat = null;
      instant = recording.find(next);
      beats = beats.filter(({ at }) => at >= next.time);
    }
    pictures.push({ ...details, instant, beat, view: { ...view, ...changes }, text });
  }
  return pictures;
}

/** The written steps that are not among those that the moment shows. */
export function missingSteps(
  { plays, time: start }: Moment,
  shown: readonly SlideStep[],
): readonly { readonly row: number; readonly message: string }[] {
  const words = moveMessages();
  const length = Math.max(0, (currentRecording()?.end.time ?? start) - start);
  return (plays?.steps ?? []).flatMap(({ row, beat, when, time = start }) => {
    if (row === undefined || shown.some((step) => step.row === row)) return [];
    const name = beat ?? (when && `when ${when}`);
    return {
      row,
      message: name
        ? words.neverOccurs(name)
        : words.afterEnd(`after ${(time - start) / 1e6} s`, length / 1e6),
    };
  });
}

/** The question follows the text and terminal steps that open the slide, and is asked before anything has happened. */
function questionIndex(pictures: readonly Picture[], start: number): number {
  const first = pictures.findIndex((picture) => !picture.stepBody);
  if (pictures[first]?.instant.time !== start) return Math.max(0, first - 1);
  const afterTerminals = pictures.findIndex(
    ({ isTerminal, instant }, i) => i >= first && !(isTerminal && instant.time === start),
  );
  // The last step is left for the answer.
  return Math.max(first, (afterTerminals < 0 ? pictures.length - 1 : afterTerminals) - 1);
}

function wholeSteps(moment: Moment, run: OpenRun | undefined): readonly SlideStep[] {
  const { title, time, view, text, question, plays, yaml, command, claims, point, row, stepBody } = moment;
  const instant = { time, done: plays?.done ?? Infinity };
  const { isTerminal, mark, markRows } = moment;
  const details = { yaml, command, isTerminal, mark, markRows, claims, point, row, stepBody };
  const opening: Picture = { instant, beat: null, view, text, ...details };
  const played = plays && run ? playedPictures(moment, opening, run) : [];
  const stepOf = (picture: Picture, state?: NonNullable<Slide["question"]>["state"]): SlideStep => {
    const sentence = question && state === "asked" ? question.text : (picture.stepBody?.title ?? title);
    const own = picture.text ?? { sentence, more: "" };
    return {
      ...picture,
      at: picture.beat?.at ?? picture.instant.time,
      caption: picture.beat && !picture.text ? formatCaption(picture.beat) : { subject: "", ...own },
      question: question && state ? { ...question, state } : null,
    };
  };
  const pictures = [opening, ...played];
  if (!question) return pictures.map((picture) => stepOf(picture));
  const askedAt = questionIndex(pictures, time);
  const [asked = opening, ...later] = pictures.slice(askedAt);
  return [
    ...pictures.slice(0, askedAt + (asked.text ? 1 : 0)).map((picture) => stepOf(picture)),
    stepOf({ ...asked, text: undefined }, "asked"),
    ...later.slice(0, -1).map((picture) => stepOf(picture, "playing")),
    stepOf(later.at(-1) ?? asked, "answered"),
  ];
}

/** Puts one step before a whole text for each part that it reveals. A step's caption names the part that it adds. */
function withReveals(step: SlideStep, body: StepBody | undefined): readonly SlideStep[] {
  const parts = body ? revealedParts(body) : [];
  if (!body || parts.length === 0) return [step];
  const captionAt = (count: number): Step["caption"] => ({
    subject: "",
    more: "",
    sentence: parts[count - 1]?.split("\n", 1)[0] || step.caption.sentence,
  });
  const partial = parts.map((_, revealed) => ({
    ...step,
    text: undefined,
    question: null,
    caption: captionAt(revealed),
    stepBody: { ...body, revealed },
  }));
  return [...partial, step.question ? step : { ...step, caption: captionAt(parts.length) }];
}

/** The first step is the opening. Without `run`, a moment that plays must be open, and not changed by an action. */
export const stepsOfMoment = (moment: Moment, run = displayedRun()): readonly SlideStep[] =>
  wholeSteps(moment, run).flatMap((step, i, all) => {
    const isRepeated = i > 0 && step.stepBody === all[i - 1]?.stepBody;
    return withReveals(step, isRepeated ? undefined : (step.stepBody ?? (i === 0 ? moment.body : undefined)));
  });

export const commandOf = ({ command, instant }: SlideStep): TimedCommand | undefined =>
  command === undefined ? undefined : { line: command, time: instant.time };

/** The `mark:` lines whose text is not in their command's output, as far as that is known. */
export function missingMarks(moment: Moment, steps: readonly SlideStep[]): ReturnType<typeof missingSteps> {
  // A changed slide is expected to print something else.
  if (moment.changes) return [];
  const missing = steps.flatMap((step) => {
    const { mark = [], markRows, row = 0 } = step;
    const command = commandOf(step);
    const output = command && knownOutput(moment, command);
    return (typeof output === "string" ? absentMarks(output, mark) : []).map((text) => ({
      row: markRows?.[mark.indexOf(text)] ?? row,
      message: moveMessages().notInOutput(text),
    }));
  });
  // A question repeats its step.
  return [...new Map(missing.map((one) => [`${one.row} ${one.message}`, one])).values()];
}

function problemsOf(moment: Moment, steps: readonly SlideStep[]): Slide["problems"] {
  const { line } = moment;
  const problems = [
    ...(moment.problems ?? []),
    ...missingSteps(moment, steps).map(({ message }) => message),
    ...missingMarks(moment, steps).map(({ row, message }) =>
      line === undefined ? message : moveMessages().atLine(line + row, message),
    ),
  ];
  return problems.length > 0 ? problems : undefined;
}

function codeOf(moment: Moment, shown: SlideStep, previous: SlideStep | undefined): SlideCode | undefined {
  const command = commandOf(shown);
  const { isTerminal, mark } = shown;
  if (command)
    return { kind: "command", line: command.line, output: knownOutput(moment, command), mark, isTerminal };
  return shown.yaml && { kind: "yaml", excerpts: shown.yaml, since: previous?.instant.time ?? null };
}

function excerptedIn(steps: readonly SlideStep[]): Slide["excerpted"] {
  const excerpts = steps.flatMap(({ yaml }) => yaml?.[0] ?? []);
  return [...new Map(excerpts.map(({ kind, name }) => [`${kind}/${name}`, { kind, name }])).values()];
}

const pictureOf = (step: SlideStep | undefined): string | undefined =>
  step?.view.inside?.path ?? step?.view.diagram.view;

export function slideOf(
  moment: Moment,
  steps: readonly SlideStep[],
  step: number,
  position: Position,
): Slide {
  const [shown, previous] = [steps[step], steps[step - 1]];
  // A picture that returns after another view shows what has changed since it was last displayed.
  const compared = steps.slice(0, step).findLast((one) => pictureOf(one) === pictureOf(shown)) ?? previous;
  const body = shown?.stepBody ?? moment.body;
  const [lab] = !body && step === steps.length - 1 ? labIdsIn(linkedHomework(moment.prose)) : [];
  return {
    ...position,
    title: shown?.stepBody?.title ?? moment.title,
    step,
    stepCount: steps.length,
    time: shown?.instant.time,
    caption: shown?.text ? shown.caption : null,
    question: shown?.question ?? null,
    isQuestionPending:
      steps.slice(step + 1).some(({ question }) => question?.state === "answered") || undefined,
    point: shown?.point && readTargets(shown.point.join(), 0, new ProblemCollector()),
    // A class receives this as JSON, which has no infinite number.
    since: compared && {
      time: compared.instant.time,
      done: Math.min(compared.instant.done, Number.MAX_SAFE_INTEGER),
    },
    elapsed: shown && previous ? Math.max(0, shown.instant.time - previous.instant.time) : 0,
    isEnd: position.index === position.count - 1 && step === steps.length - 1,
    showsStatus: shown?.view.status === true,
    hasSelection: shown?.view.selected ? true : undefined,
    isRecorded: moment.plays !== undefined,
    body,
    ...(lab !== undefined && { lab }),
    ...(moment.images && { images: imageIdsIn(body?.markdown ?? "", moment.images) }),
    problems: problemsOf(moment, steps),
    code: shown && codeOf(moment, shown, previous),
    excerpted: excerptedIn(steps),
    changes: moment.changes,
  };
}

/** The step that was published last. */
let current:
  | { readonly moment: Moment; readonly step: SlideStep; readonly steps: readonly SlideStep[] }
  | undefined;

useOutputCount.subscribe(() => {
  const { slide } = useSlide.getState();
  if (!current || !slide) return;
  const { moment, step, steps } = current;
  const problems = missingMarks(moment, steps).length > 0 ? problemsOf(moment, steps) : slide.problems;
  if (slide.code?.kind === "command")
    slideShown({ ...slide, problems, code: codeOf(moment, step, undefined) });
  else if (problems !== slide.problems) slideShown({ ...slide, problems });
});

/** Runs the commands of a step and of those after it. The slide gets each output when it arrives. */
export function requestOutputs(moment: Moment, steps: readonly SlideStep[], step: number): void {
  const shown = steps[step];
  const request = (current = shown && { moment, step: shown, steps });
  const commands = steps.slice(step).flatMap((one) => commandOf(one) ?? []);
  if (commands.length > 0) void loadOutputs(moment, commands, () => current === request);
}

/** Shows a step's instant as the present, and its view, and publishes its slide. */
export function showMomentStep(
  moment: Moment,
  steps: readonly SlideStep[],
  step: number,
  position: Position,
): void {
  const shown = steps[step];
  if (!shown) return;
  if (moment.plays) {
    beatStepped();
    const pin = (): void => pinPresent(shown.instant, shown.beat);
    if (current?.moment === moment && current.step === steps[step - 1]) asForwardPress(pin);
    else pin();
    showView(shown.view);
  } else {
    showMomentView(moment);
    const { looking, folded } = useCluster.getState();
    if (looking && !moment.view.tour) pinPresent(looking, folded?.scene.beat ?? null);
  }
  requestOutputs(moment, steps, step);
  slideShown(slideOf(moment, steps, step, position));
}
