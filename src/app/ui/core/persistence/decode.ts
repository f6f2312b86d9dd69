/** Decodes a file as text, or throws a user-facing error that names its actual type. */
import { detectFileFormat, textOf } from "../../../../engine/twin/reading/text";
import { persistenceMessages } from "../../../i18n/persistence";

export function decode(bytes: Uint8Array): string {
  const found = textOf(bytes);
  if (found !== undefined) return found;
  const form = detectFileFormat(bytes);
  if (form === undefined) throw new Error(persistenceMessages().notText);
  throw new Error(form === "picture" ? persistenceMessages().isPicture : persistenceMessages().isArchive);
}
