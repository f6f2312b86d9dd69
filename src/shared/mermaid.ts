/** Any text as a label of Mermaid: all that could mean something there is written as its code. */
export const mermaidText = (text: string): string =>
  text
    .replaceAll(/\s+/g, " ")
    .trim()
    .replaceAll(/[^\p{L}\p{N} .,/=×·→…-]/gu, (sign) => `#${sign.codePointAt(0)};`)
    .replaceAll("direction ", "direction#32;")
    // Even as codes, `$$` is a formula, `:fa-` an icon and `\n` a new line. A space of no width parts them.
    .replaceAll(/#36;(?=#36;)|#58;(?=fa-)|#92;(?=n)/g, "$&#8203;");

/** Mermaid's defaults: past them it draws an error instead. */
const MAX_TEXT_SIZE = 50_000;
const MAX_EDGES = 500;

const isDrawn = (text: string): boolean =>
  text.length < MAX_TEXT_SIZE && (text.match(/ -\.?->/g)?.length ?? 0) < MAX_EDGES;

/** @param write the diagram of the first so many of `count` parts */
export function withinLimits(count: number, write: (count: number) => string): string {
  const text = write(count);
  return count === 0 || isDrawn(text) ? text : withinLimits(Math.floor(0.92 * count), write);
}
