/** Converts Markdown to plain text for screen readers. Like `markdown.tsx`, it pulls in the parser. */
import { lexer } from "marked";
import { afterComments, decodeEntities } from "./markdown-source";

/** The fields of a Markdown token that can contain text. */
interface TextToken {
  readonly type?: string;
  readonly text?: string;
  readonly tokens?: readonly TextToken[];
  readonly items?: readonly TextToken[];
  readonly header?: readonly TextToken[];
  readonly rows?: readonly (readonly TextToken[])[];
}

/** Inline token types, which get no separating space. */
const INLINE: ReadonlySet<string> = new Set(["text", "strong", "em", "del", "link", "codespan", "escape"]);

function tokenText({ type = "", text = "", tokens, items, header = [], rows = [] }: TextToken): string {
  const rest = type === "html" ? afterComments(text) : undefined;
  if (rest !== undefined) return `${markdownToText(rest)} `;
  const parts = tokens ?? items ?? [...header, ...rows.flat()];
  const content =
    parts.length > 0 ? parts.map(tokenText).join("") : type === "text" ? decodeEntities(text) : text;
  return INLINE.has(type) ? content : `${content} `;
}

export const markdownToText = (markdown: string): string =>
  tokenText({ tokens: lexer(markdown) as readonly TextToken[] })
    .replaceAll(/\s+/g, " ")
    .trim();
