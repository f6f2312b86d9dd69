/** Finds the parts of a text slide that appear one press at a time. `useRevealed` hides the same parts. */
import { lexer, type Token, type Tokens } from "marked";
import { DECK_LIMITS, type Reveal, type SlideBody } from "../../../shared/contracts/slides";

const isList = (token: Token): token is Tokens.List => token.type === "list";
const isTable = (token: Token): token is Tokens.Table => token.type === "table";

const PARTS: Readonly<Record<Reveal, (tokens: readonly Token[]) => readonly string[]>> = {
  items: (tokens) => tokens.filter(isList).flatMap(({ items }) => items.map(({ text }) => text)),
  "last-column": (tokens) =>
    tokens.filter(isTable).flatMap(({ rows }) => rows.map((cells) => cells.at(-1)?.text ?? "")),
};

/** The text of each part, in order. Those beyond a slide's limit of steps appear with the last press. */
export function revealedParts({ markdown, reveal }: SlideBody): readonly string[] {
  return reveal ? PARTS[reveal](lexer(markdown)).slice(0, DECK_LIMITS.steps) : [];
}
