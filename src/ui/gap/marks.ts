/** What was done and what was told, as marks above the chart. */
import type { GapView } from "../../scene/gap/types";
import type { CaptionView } from "../../worker/protocol/protocol";
import { gapWords } from "../i18n/gap";
import { deedText } from "../i18n/views";
import { useCluster } from "../store/cluster-store";
import type { Scale } from "./scale";

export interface Mark {
  readonly at: number;
  readonly words: string;
  /** undefined for an action. */
  readonly caption?: CaptionView;
}

/** These concern every workload. */
const OF_CLUSTER = /^(?:quorum|api)-/;
/** Letters of an action's words that are shown. */
const LONGEST = 26;
/** Marks that lie closer are one, in percent of the width. */
const CLOSE = 1.2;

/** The most important first. */
export function marksOf(view: GapView): Mark[] {
  // Read with each answer of the worker: the chart is not drawn again for each frame.
  const { clock, story } = useCluster.getState();
  const about = new Set(view.about);
  const isShown = ({ at }: { readonly at: number }): boolean => at >= view.origin && at <= view.to;
  // A sentence names first what it is about: another pod on the same machine is no mark.
  const told = story.filter(
    (one) => isShown(one) && one.weight > 0 && (about.has(one.about[0] ?? "") || OF_CLUSTER.test(one.key)),
  );
  return [
    ...clock.marks.filter(isShown).map(({ at, deed }) => ({ at, words: deedText(deed) })),
    ...Object.entries(gapWords().marks).flatMap(([key, words]) =>
      told.filter((caption) => caption.key === key).map((caption) => ({ at: caption.at, words, caption })),
    ),
  ];
}

export interface PlacedMark {
  readonly mark: Mark;
  readonly x: number;
  /** undefined where there is no room. */
  label?: { readonly words: string; readonly left: number; readonly width: number } | undefined;
}

/** From left to right; no label lies over another. `least`: how far to the left a label may begin. */
export function placeMarks(marks: readonly Mark[], scale: Scale, least: number): PlacedMark[] {
  const placed: (PlacedMark & { also?: string })[] = [];
  for (const mark of marks) {
    const x = scale.x(mark.at);
    const near = placed.find((one) => Math.abs(one.x - x) < CLOSE);
    if (!near) placed.push({ mark, x });
    else if (near.mark.caption && mark.at >= near.mark.at && mark.words !== near.mark.words)
      near.also ??= mark.words;
  }
  const fit = (words: string, x: number): PlacedMark["label"] => {
    const width = scale.widthOf(`${words} `);
    const taken = placed.flatMap(({ label }) => label ?? []);
    const best = x < 10 ? x - width * 0.9 : x - width / 2;
    const left = [best, ...taken.flatMap((one) => [one.left + one.width + 0.1, one.left - width - 0.1])]
      .map((one) => Math.max(least, Math.min(100 - width, one)))
      .find(
        (one) =>
          one <= x &&
          x <= one + width &&
          taken.every((other) => one >= other.left + other.width || one + width <= other.left),
      );
    return left === undefined ? undefined : { words, left, width };
  };
  for (const one of placed) {
    const { words } = one.mark;
    const short = words.length > LONGEST ? `${words.slice(0, LONGEST - 1)}…` : words;
    one.label =
      (one.also === undefined ? undefined : fit(`${short}, ${one.also}`, one.x)) ?? fit(short, one.x);
  }
  return placed.sort((a, b) => a.x - b.x);
}
