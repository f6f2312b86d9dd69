/** A sentence for the band below a picture. What stands between stars is its subject, and is marked. */
export function spoken(marked: string, more = ""): Readonly<Record<"sentence" | "subject" | "more", string>> {
  const [, before = marked, subject = "", after = ""] = /^([^*]*)\*(.*)\*([^*]*)$/s.exec(marked) ?? [];
  return { sentence: before + subject + after, subject, more };
}
