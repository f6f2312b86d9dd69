import type { Lesson } from "../../../lessons/format/lesson";
import { withPlaceholderPreviews } from "../../../lessons/judge/placeholder-previews";
import { markdownToText } from "../../core/components/markdown-to-text";

/** A lesson's Markdown as one line of text, for use outside the running lesson. */
export const plainTextOf = (markdown: string, lesson: Lesson): string =>
  markdownToText(withPlaceholderPreviews(markdown, lesson));
