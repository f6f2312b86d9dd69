import { isTooDeep, MAX_DEPTH, MaxDepthError } from "./max-depth";

/**
 * `JSON.parse` for user input.
 * @throws SyntaxError if the text is invalid or nested too deeply
 */
export function parseJson(text: string): unknown {
  const value: unknown = JSON.parse(text);
  if (text.length > 2 * MAX_DEPTH && isTooDeep(value)) throw new MaxDepthError();
  return value;
}

/** Parses JSON, or returns undefined if it is invalid or nested too deeply. */
export function readJson(text: string): unknown {
  try {
    return parseJson(text);
  } catch {
    return undefined;
  }
}

/** Parses JSON, or returns the text unchanged if it is invalid. */
export function jsonOrText(text: string): unknown {
  const value = readJson(text);
  return value === undefined ? text : value;
}

/** Returns a string unchanged, and any other value as JSON. */
export const textOrJson = (value: unknown): string =>
  typeof value === "string" ? value : JSON.stringify(value);

/** Returns the index after the closing quote of the string at `start`, or -1 if it is unterminated. */
export function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); end >= 0; end = text.indexOf('"', end + 1)) {
    let before = end - 1;
    while (text.charAt(before) === "\\") before--;
    if ((end - before) % 2 === 1) return end + 1;
  }
  return -1;
}
