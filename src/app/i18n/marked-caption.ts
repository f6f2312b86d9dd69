/** Builds a caption from a sentence whose subject, to be highlighted, is enclosed in asterisks. */
export function markedCaption(
  marked: string,
  more = "",
): Readonly<Record<"sentence" | "subject" | "more", string>> {
  const [, before = marked, subject = "", after = ""] = /^([^*]*)\*(.*)\*([^*]*)$/s.exec(marked) ?? [];
  return { sentence: before + subject + after, subject, more };
}
