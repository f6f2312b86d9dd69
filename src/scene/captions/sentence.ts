import type { CaptionView } from "../model/captions";
import type { CaptionKey, CaptionMessages } from "../narration/caption-messages";

/** The content of a caption. Its ID, time and cause come from the fact. */
export type Sentence = Omit<CaptionView, "id" | "at" | "cause">;

/** `about` lists the IDs of the objects that the caption refers to. */
export function makeSentence<K extends CaptionKey>(
  key: K,
  values: CaptionMessages[K],
  weight: CaptionView["weight"],
  about: readonly string[],
): Sentence {
  return { key, values, weight, about } as Sentence;
}
