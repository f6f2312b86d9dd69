/** Converts Markdown to plain text for screen readers. Like `markdown.tsx`, it pulls in the parser. */
import { lexer } from "marked";

/** The fields of a Markdown token that can contain text. */
interface Spoken {
  readonly type?: string;
  readonly text?: string;
  readonly tokens?: readonly Spoken[];
  readonly items?: readonly Spoken[];
  readonly header?: readonly Spoken[];
  readonly rows?: readonly (readonly Spoken[])[];
}

/** Inline token types, which get no separating space. */
const INLINE: ReadonlySet<string> = new Set(["text", "strong", "em", "del", "link", "codespan", "escape"]);

function said({ type = "", text = "", tokens, items, header = [], rows = [] }: Spoken): string {
  const parts = tokens ?? items ?? [...header, ...rows.flat()];
  const words = parts.length > 0 ? parts.map(said).join("") : text;
  return INLINE.has(type) ? words : `${words} `;
}

export const plainWords = (markdown: string): string =>
  said({ tokens: lexer(markdown) as readonly Spoken[] })
    .replaceAll(/\s+/g, " ")
    .trim();
