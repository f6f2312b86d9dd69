/** Finds the words for what the story tells. */
import type { TellingKey, Told } from "../../scene/tellings";
import { story as english } from "./en/story";
import type { Story, Wording, Words } from "./en/story";
import { foreign } from "./text";

type Tellable = Told & {
  readonly insteadOf?: readonly (readonly [string, string])[];
  readonly compared?: { readonly by: string };
};

/** What people mostly do was done by an autoscaler. */
export const isByAutoscaler = ({ compared }: Tellable): boolean =>
  compared?.by === "horizontal-pod-autoscaler-controller";

export interface Spoken {
  /** What the sentence is about, as it occurs in it; "" when that has no name. */
  readonly subject: string;
  readonly sentence: string;
  /** A smaller line for those who want to know more; may be "". */
  readonly more: string;
}

/** Values that name what a sentence is about, the first of them that there is. */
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
  const words = (tellings[key] as Wording<TellingKey, Words>)(values, isByAutoscaler(told));
  const [sentence, more] = typeof words === "string" ? [words, ""] : words;
  return {
    subject: subjectOf(values, sentence, who),
    sentence,
    more: [more, ...insteadOf.map(([old, now]) => standIn(old, now))].join(" ").trim(),
  };
}

/** All of it as one text. */
export function tellText(told: Tellable, language: Story = story()): string {
  const { sentence, more } = tell(told, language);
  return more === "" ? sentence : `${sentence} ${more}`;
}
