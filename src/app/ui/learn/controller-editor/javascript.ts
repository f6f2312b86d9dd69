/** JavaScript support for the editor: colours, completion of the controller API, and syntax errors. */
import {
  acceptCompletion,
  autocompletion,
  ifNotIn,
  type CompletionContext,
  type CompletionResult,
} from "@codemirror/autocomplete";
import { javascriptLanguage, localCompletionSource } from "@codemirror/lang-javascript";
import {
  HighlightStyle,
  bracketMatching,
  indentOnInput,
  syntaxHighlighting,
  syntaxTree,
} from "@codemirror/language";
import { Prec, type EditorState, type Extension } from "@codemirror/state";
import { keymap } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { editorMessages } from "../../../i18n/controller-editor";
import { KEY_COLOUR } from "../../core/components/editor-setup";
import { METHODS, WATCH_FIELDS } from "./api-reference";

const colours = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool], color: KEY_COLOUR },
  { tag: tags.string, color: "color-mix(in srgb, var(--ready-text) 75%, var(--ink))" },
  { tag: tags.comment, color: "var(--mut)" },
]);

/** Matches up to a position in the `watch` object at which a field name can start. */
const BEFORE_WATCH_FIELD = /\bwatch\s*=\s*\{(?:(?:[^[\]{}]|\[[^\]]*\])*,)?\s*$/;
const MAX_LOOKBEHIND = 400;

export function completeApi(context: CompletionContext): CompletionResult | null {
  const from = context.matchBefore(/\w+/)?.from ?? context.pos;
  const before = context.state.sliceDoc(Math.max(0, from - MAX_LOOKBEHIND), from);
  // Without a typed letter, Enter after a comma must start a new line.
  const isField = (from < context.pos || context.explicit) && BEFORE_WATCH_FIELD.test(before);
  if (!isField && !/\bk8s\s*\.$/.test(before))
    return context.explicit ? localCompletionSource(context) : null;
  const options = (isField ? WATCH_FIELDS : METHODS).map(({ name, signature }, index) => ({
    label: name,
    detail: signature,
    info: editorMessages().api[name].replaceAll("`", ""),
    boost: -index,
  }));
  return { from, options, validFor: /^\w*$/ };
}

/** Returns the line of the first syntax error in the part that is parsed so far. */
export function syntaxErrorLine(state: EditorState): number | undefined {
  const tree = syntaxTree(state);
  const cursor = tree.cursor();
  while (cursor.next()) {
    // An unfinished parse ends in error nodes.
    if (tree.length < state.doc.length && cursor.from >= tree.length) return undefined;
    if (cursor.type.isError) return state.doc.lineAt(cursor.from).number;
  }
  return undefined;
}

export const javascriptSupport = (): Extension => [
  javascriptLanguage,
  syntaxHighlighting(colours),
  bracketMatching(),
  indentOnInput(),
  autocompletion({
    icons: false,
    override: [ifNotIn(["String", "LineComment", "BlockComment"], completeApi)],
  }),
  Prec.high(keymap.of([{ key: "Tab", run: acceptCompletion }])),
];
