/** Builds strings from UTF-16 code units. */

/** Code units per `String.fromCharCode` call. */
export const CHUNK_SIZE = 8192;

/** Builds a flat string. Appending one character at a time builds a rope thirty times as large. */
export function textOfUnits(units: readonly number[] | Uint8Array): string {
  let text = "";
  for (let at = 0; at < units.length; at += CHUNK_SIZE)
    // Spreading a typed array is several times slower.
    text += Reflect.apply(String.fromCharCode, undefined, units.slice(at, at + CHUNK_SIZE));
  return text;
}
