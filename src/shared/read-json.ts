import { isTooDeep, MAX_DEPTH, MaxDepthError } from "./max-depth";

/** `JSON.parse` for texts of users. @throws SyntaxError, also if it is too deep */
export function parseJson(text: string): unknown {
  const value: unknown = JSON.parse(text);
  if (text.length > 2 * MAX_DEPTH && isTooDeep(value)) throw new MaxDepthError();
  return value;
}

/** What a text in JSON means; undefined if it is none, or too deep. */
export function readJson(text: string): unknown {
  try {
    return parseJson(text);
  } catch {
    return undefined;
  }
}

/** What a text in JSON means; the text itself if it is none. */
export function jsonOrText(text: string): unknown {
  const value = readJson(text);
  return value === undefined ? text : value;
}

/** A text as it is, everything else in JSON. */
export const textOrJson = (value: unknown): string =>
  typeof value === "string" ? value : JSON.stringify(value);

/** Just after the quote that ends the string which begins at `start`; -1 when there is none. */
export function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); end >= 0; end = text.indexOf('"', end + 1)) {
    let before = end - 1;
    while (text.charAt(before) === "\\") before--;
    if ((end - before) % 2 === 1) return end + 1;
  }
  return -1;
}
