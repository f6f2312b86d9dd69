/** Marks above the chart for user actions and captions. */
import type { UserAction } from "../../../../scene/narration/user-actions";
import type { GapView } from "../../../../scene/gap/types";
import { firstPart } from "../../../../shared/text/path";
import { shorten } from "../../../../shared/text/shorten";
import type { CaptionView } from "../../../worker/protocol/protocol";
import { gapMessages } from "../../../i18n/gap";
import { userActionText } from "../../../i18n/views";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import type { Scale } from "./scale";

export interface Mark {
  readonly at: number;
  readonly words: string;
  /** The marked caption; undefined if the mark is a user action. */
  readonly caption?: CaptionView;
  /** True for a fault that did not affect the workload. Other actions take priority in the layout. */
  readonly isUnrelated?: boolean;
}

/** Caption keys that affect every workload. */
const CLUSTER_WIDE_CAPTION = /^(?:quorum|api)-/;
const MAX_LABEL_LENGTH = 26;
/** Marks closer than this are merged, in percent of the width. */
const MERGE_DISTANCE = 1.2;

/** The machines that an action breaks. */
export function faultedHosts({ key, values }: UserAction): string[] {
  if (key === "power-off" || key === "remove-worker" || key === "remove-master" || key === "slow-disk")
    return [values.host];
  if (key === "replace-master") return [values.host];
  if (key === "stop-component" && values.component === "kubelet") return [values.host];
  if (key === "cut" || key === "bad-link") return [values.a, values.b];
  const target = key === "crash" ? values.what : key === "fault" && values.on ? values.target : "";
  const host = firstPart(target);
  return sceneOf(useCluster.getState())?.hosts[host] ? [host] : [];
}

/** Returns the marks, most important first. */
export function marksOf(view: GapView): Mark[] {
  // Read once per worker response without subscribing, so that the chart does not re-render on every frame.
  const { clock, story } = useCluster.getState();
  const about = new Set(view.about);
  const isShown = ({ at }: { readonly at: number }): boolean => at >= view.origin && at <= view.to;
  // Match only the caption's primary subject, so that other pods on the same machine get no mark.
  const captions = story.filter(
    (one) =>
      isShown(one) && one.weight > 0 && (about.has(one.about[0] ?? "") || CLUSTER_WIDE_CAPTION.test(one.key)),
  );
  const actions = clock.marks.filter(isShown).map(({ at, deed: action }): Mark => {
    const hosts = faultedHosts(action);
    const isUnrelated = hosts.length > 0 && !hosts.some((host) => view.disruptedHosts.includes(host));
    return { at, words: userActionText(action), isUnrelated };
  });
  return [
    ...actions.sort((a, b) => Number(a.isUnrelated) - Number(b.isUnrelated)),
    ...Object.entries(gapMessages().marks).flatMap(([key, words]) =>
      captions
        .filter((caption) => caption.key === key)
        .map((caption) => ({ at: caption.at, words, caption })),
    ),
  ];
}

export interface PlacedMark {
  readonly mark: Mark;
  readonly x: number;
  /** Undefined if the label does not fit. */
  label?: { readonly words: string; readonly left: number; readonly width: number } | undefined;
}

/** Lays out marks left to right without overlapping labels. No label starts left of `minLeft`. */
export function placeMarks(marks: readonly Mark[], scale: Scale, minLeft: number): PlacedMark[] {
  const placed: (PlacedMark & { also?: string })[] = [];
  for (const mark of marks) {
    const x = scale.x(mark.at);
    const near = placed.find((one) => Math.abs(one.x - x) < MERGE_DISTANCE);
    if (!near) placed.push({ mark, x });
    else if (!mark.caption && mark.isUnrelated === near.mark.isUnrelated && mark.words !== near.mark.words)
      near.also = near.also === undefined ? shorten(mark.words, MAX_LABEL_LENGTH) : "…";
    else if (near.mark.caption && mark.at >= near.mark.at && mark.words !== near.mark.words)
      near.also ??= mark.words;
  }
  const fit = (words: string, x: number): PlacedMark["label"] => {
    const width = scale.widthOf(`${words} `);
    const taken = placed.flatMap(({ label }) => label ?? []);
    const best = x < 10 ? x - width * 0.9 : x - width / 2;
    const left = [best, ...taken.flatMap((one) => [one.left + one.width + 0.1, one.left - width - 0.1])]
      .map((one) => Math.max(minLeft, Math.min(100 - width, one)))
      .find(
        (one) =>
          one <= x &&
          x <= one + width &&
          taken.every((other) => one >= other.left + other.width || one + width <= other.left),
      );
    return left === undefined ? undefined : { words, left, width };
  };
  for (const one of placed) {
    const short = shorten(one.mark.words, MAX_LABEL_LENGTH);
    one.label =
      (one.also === undefined ? undefined : fit(`${short}, ${one.also}`, one.x)) ?? fit(short, one.x);
  }
  return placed.sort((a, b) => a.x - b.x);
}
