/** From the bytes of a file to its text, or to a sentence that says what it is instead. */
import { formOf, textOf } from "../../twin/reading/text";
import { keepWords } from "../i18n/keeping";

export function decode(bytes: Uint8Array): string {
  const found = textOf(bytes);
  if (found !== undefined) return found;
  const form = formOf(bytes);
  if (form === undefined) throw new Error(keepWords().notText);
  throw new Error(form === "picture" ? keepWords().isPicture : keepWords().isArchive);
}
