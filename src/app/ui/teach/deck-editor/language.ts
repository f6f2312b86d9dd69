/** CodeMirror's support for a deck: colors, completion, folded sessions and marked lines. */
import { acceptCompletion, autocompletion } from "@codemirror/autocomplete";
import { Prec, type Extension, type Range, type Text } from "@codemirror/state";
import { Decoration, EditorView, keymap, WidgetType, type DecorationSet } from "@codemirror/view";
import { deckEditorMessages } from "../../../i18n/deck-editor";
import { KEY_COLOUR } from "../../core/components/editor-setup";
import { blocksOf } from "../deck/edits";
import { closingLines } from "./closing-lines";
import { completeDeck } from "./completion";

/** A shorter line in a `session` block is being typed, or is no session. */
const MIN_FOLDED_LENGTH = 80;

class FoldedSession extends WidgetType {
  override toDOM(): HTMLElement {
    const textContent = deckEditorMessages().editor.session;
    return Object.assign(document.createElement("span"), { className: "cm-folded", textContent });
  }
}

const FOLDED = Decoration.replace({ widget: new FoldedSession() });
const HEADING = Decoration.mark({ class: "cm-heading" });
const KEYWORD = Decoration.mark({ class: "cm-keyword" });

function foldedSessions(doc: Text): DecorationSet {
  const lines = blocksOf(doc.toJSON())
    .filter(({ name, open, close }) => name === "session" && open + 1 < close)
    .map(({ open }) => doc.line(open + 2))
    .filter(({ length }) => length >= MIN_FOLDED_LENGTH);
  return Decoration.set(lines.map(({ from, to }) => FOLDED.range(from, to)));
}

function colors(doc: Text): DecorationSet {
  const rows = doc.toJSON();
  const blocks = blocksOf(rows);
  const ranges = rows.flatMap((text, row): Range<Decoration>[] => {
    const block = blocks.find(({ open, close }) => open <= row && row <= close);
    const mark = (decoration: Decoration, pattern: RegExp): Range<Decoration>[] => {
      const [{ from }, length] = [doc.line(row + 1), pattern.exec(text)?.[0].length];
      return length ? [decoration.range(from, from + length)] : [];
    };
    if (!block) return [...mark(HEADING, /^#{1,2} .*/), ...mark(KEYWORD, /^[a-z]+:(?= )/)];
    if (row === block.open || row === block.close) return mark(KEYWORD, /.*/);
    return block.name === "steps" ? mark(KEYWORD, /^[-*+] +\S+/) : [];
  });
  return Decoration.set(ranges);
}

export interface LineMark {
  /** In the editor, from 1. */
  readonly line: number;
  readonly message: string;
  readonly isError: boolean;
}

export const markedLines = (marks: readonly LineMark[]): Extension =>
  EditorView.decorations.compute(["doc"], ({ doc }) =>
    Decoration.set(
      marks
        .filter(({ line }) => line >= 1 && line <= doc.lines)
        .map(({ line, message, isError }) =>
          Decoration.line({
            class: isError ? "cm-marked cm-error" : "cm-marked",
            attributes: { title: message },
          }).range(doc.line(line).from),
        ),
      true,
    ),
  );

const theme = EditorView.theme({
  ".cm-line": { paddingLeft: "calc(2ch + 8px)", textIndent: "-2ch" },
  ".cm-line.cm-activeLine:not(.cm-marked)": { background: "color-mix(in srgb, var(--ink) 5%, transparent)" },
  ".cm-heading": { fontWeight: "var(--weight-bold)" },
  ".cm-keyword": { color: KEY_COLOUR },
  ".cm-folded": {
    padding: "0 6px",
    borderRadius: "var(--corner-sm)",
    background: "var(--card2)",
    color: "var(--mut)",
  },
  ".cm-line.cm-marked": {
    "--mark": "var(--gold)",
    background: "color-mix(in srgb, var(--mark) 12%, transparent)",
    boxShadow: "inset 4px 0 var(--mark)",
  },
  ".cm-line.cm-error": { "--mark": "var(--bad-text)", textDecoration: "underline wavy var(--mark) 1px" },
  ".cm-tooltip": { border: "1px solid var(--line2)", background: "var(--card)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { maxWidth: "min(32em, 90vw)", fontFamily: "var(--mono)" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--ink)", color: "var(--bg2)" },
});

export const deckSupport = (): Extension => [
  theme,
  EditorView.lineWrapping,
  closingLines,
  EditorView.decorations.compute(["doc"], ({ doc }) => colors(doc)),
  EditorView.decorations.compute(["doc"], ({ doc }) => foldedSessions(doc)),
  EditorView.atomicRanges.of(({ state }) => foldedSessions(state.doc)),
  autocompletion({ icons: false, override: [completeDeck] }),
  Prec.high(keymap.of([{ key: "Tab", run: acceptCompletion }])),
];
