/** Any text as a label of Mermaid: all that could mean something there is written as its code. */
export const mermaidText = (text: string): string =>
  text
    .replaceAll(/\s+/g, " ")
    .trim()
    .replaceAll(/[^\p{L}\p{N} .,/=×·→…-]/gu, (sign) => `#${sign.codePointAt(0)};`);
