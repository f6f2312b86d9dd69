/** Formats story captions in the current language. */
import type { CaptionKey, CaptionMessage } from "../../scene/narration/caption-messages";
import { AUTOSCALER } from "../../shared/contracts/components";
import type { Obstacle } from "../../scene/model/captions";
import type { Phrase } from "../../scene/narration/phrases";
import { causeIn } from "./caption-cause";
import { joinSentences } from "./caption-lines";
import { story as english } from "./en/story";
import type { StoryMessages, CaptionFormatter, CaptionLines } from "./en/story";
import { activeTranslations } from "./text";

type CaptionInput = CaptionMessage & {
  readonly insteadOf?: readonly (readonly [string, string])[];
  readonly obstacle?: Obstacle;
  readonly compared?: { readonly by: string; readonly action?: Phrase };
};

/** True if an autoscaler made a change that is normally made by the user. */
export const isByAutoscaler = ({ compared, values }: CaptionInput): boolean =>
  ("by" in values ? values.by : compared?.by) === AUTOSCALER;

export interface CaptionText {
  /** The subject as it appears in `sentence`, or "" if it has no name. */
  readonly subject: string;
  readonly sentence: string;
  /** Secondary line of detail. May be empty. */
  readonly more: string;
}

/** Values that can name the subject, in order of precedence. */
const SUBJECT_KEYS = [
  "pods",
  "names",
  "processes",
  "host",
  "name",
  "pod",
  "process",
  "from",
  "target",
] as const;
type SubjectValues = Readonly<Partial<Record<(typeof SUBJECT_KEYS)[number], string | readonly string[]>>>;

const story = (): StoryMessages => activeTranslations?.story ?? english;

function subjectOf(values: object, sentence: string, subjectPattern: RegExp): string {
  for (const name of SUBJECT_KEYS) {
    // A resize is from a size, not from a machine.
    if (name === "from" && "size" in values) continue;
    const value = (values as SubjectValues)[name];
    if (typeof value === "string") return value;
    if (value?.length === 1) return value[0] ?? "";
  }
  return subjectPattern.exec(sentence)?.[0] ?? "";
}

export function formatCaption(
  caption: CaptionInput,
  { captions, who: subjectPattern, standIn, autoscalerReason, obstacleText }: StoryMessages = story(),
): CaptionText {
  const { key, values, obstacle, insteadOf = [] } = caption;
  const words = (captions[key] as CaptionFormatter<CaptionKey, CaptionLines>)(
    values,
    isByAutoscaler(caption),
  );
  const action =
    key === "deployment-scaled" || key === "workload-scaled" ? caption.compared?.action : undefined;
  const reason = typeof action === "object" && action[0] === "autoscale" ? autoscalerReason(action[1]) : "";
  const [sentence, usual] = typeof words === "string" ? [words, ""] : words;
  const more = obstacle ? obstacleText(obstacle) : joinSentences(reason, usual);
  return {
    subject: subjectOf(values, sentence, subjectPattern),
    sentence,
    more: [more, ...insteadOf.map(([old, now]) => standIn(old, now))].join(" ").trim(),
  };
}

/** A caption for one line: of its detail, `more` keeps only the cause of a failure, or an obstacle. */
export function formatCaptionLine(caption: CaptionInput, language: StoryMessages = story()): CaptionText {
  const words = formatCaption({ ...caption, insteadOf: [] }, language);
  return caption.obstacle ? words : { ...words, more: causeIn(caption, words.more, language.causes) };
}

/** Joins a caption's sentence and detail line. */
export function captionToString(caption: CaptionInput, language: StoryMessages = story()): string {
  const { sentence, more } = formatCaption(caption, language);
  return more === "" ? sentence : `${sentence} ${more}`;
}
