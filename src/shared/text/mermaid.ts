/** Escapes text for a Mermaid label, writing every potentially special character as an entity code. */
export const mermaidText = (text: string): string =>
  text
    .replaceAll(/\s+/g, " ")
    .trim()
    .replaceAll(/[^\p{L}\p{N} .,/=×·→…-]/gu, (sign) => `#${sign.codePointAt(0)};`)
    .replaceAll("direction ", "direction#32;")
    // Even when encoded, `$$` starts a formula, `:fa-` an icon and backslash-n a new line. A zero-width space splits
    // them.
    .replaceAll(/#36;(?=#36;)|#58;(?=fa-)|#92;(?=n)/g, "$&#8203;");

/** Mermaid's default limits, above which it renders an error. */
const MAX_TEXT_SIZE = 50_000;
const MAX_EDGES = 500;

const isRenderable = (text: string): boolean =>
  text.length < MAX_TEXT_SIZE && (text.match(/ -\.?->/g)?.length ?? 0) < MAX_EDGES;

/**
 * Shrinks a diagram until it fits Mermaid's limits.
 * @param write renders the diagram of the first `count` parts
 */
export function withinLimits(count: number, write: (count: number) => string): string {
  const text = write(count);
  return count === 0 || isRenderable(text) ? text : withinLimits(Math.floor(0.92 * count), write);
}
