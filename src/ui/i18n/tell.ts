/** Formats story captions in the current language. */
import type { CaptionKey, CaptionMessage } from "../../scene/tellings";
import { story as english } from "./en/story";
import type { Story, Wording, Words } from "./en/story";
import { foreign } from "./text";

type Tellable = CaptionMessage & {
  readonly insteadOf?: readonly (readonly [string, string])[];
  readonly compared?: { readonly by: string };
};

/** True if an autoscaler made a change that is normally made by the user. */
export const isByAutoscaler = ({ compared }: Tellable): boolean =>
  compared?.by === "horizontal-pod-autoscaler-controller";

export interface Spoken {
  /** The subject as it appears in `sentence`, or "" if it has no name. */
  readonly subject: string;
  readonly sentence: string;
  /** Secondary line of detail. May be empty. */
  readonly more: string;
}

/** Values that can name the subject, in order of precedence. */
const NAMING = ["pods", "names", "processes", "host", "name", "pod", "process", "from", "target"] as const;
type Named = Readonly<Partial<Record<(typeof NAMING)[number], string | readonly string[]>>>;

const story = (): Story => foreign?.story ?? english;

function subjectOf(values: object, sentence: string, who: RegExp): string {
  for (const name of NAMING) {
    const value = (values as Named)[name];
    if (typeof value === "string") return value;
    if (value?.length === 1) return value[0] ?? "";
  }
  return who.exec(sentence)?.[0] ?? "";
}

export function tell(told: Tellable, { tellings, who, standIn }: Story = story()): Spoken {
  const { key, values, insteadOf = [] } = told;
  const words = (tellings[key] as Wording<CaptionKey, Words>)(values, isByAutoscaler(told));
  const [sentence, more] = typeof words === "string" ? [words, ""] : words;
  return {
    subject: subjectOf(values, sentence, who),
    sentence,
    more: [more, ...insteadOf.map(([old, now]) => standIn(old, now))].join(" ").trim(),
  };
}

/** Joins a caption's sentence and detail line. */
export function tellText(told: Tellable, language: Story = story()): string {
  const { sentence, more } = tell(told, language);
  return more === "" ? sentence : `${sentence} ${more}`;
}
