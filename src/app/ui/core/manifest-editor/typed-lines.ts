/** Finds the lines that are being typed. Their problems are held back, since half a line is rarely valid. */
import { currentCompletions, pickedCompletion } from "@codemirror/autocomplete";
import { StateEffect, StateField, type Extension, type Transaction } from "@codemirror/state";
import { ViewPlugin } from "@codemirror/view";

/** The cursor's line, and those above it that a completion has just written. */
export interface TypedLines {
  readonly first: number;
  readonly last: number;
}

/** Typing ends after this pause, unless a list of options is open. */
const PAUSE_MS = 2000;

const endTyping = StateEffect.define();

function nextLines(lines: TypedLines | undefined, change: Transaction): TypedLines | undefined {
  const { docChanged, effects, newDoc, newSelection, startState } = change;
  if (effects.some((effect) => effect.is(endTyping))) return undefined;
  const last = newDoc.lineAt(newSelection.main.head).number;
  const kept = lines?.last === last ? lines : undefined;
  if (!docChanged) return kept;
  if (change.annotation(pickedCompletion)) {
    const start = lines?.first ?? startState.doc.lineAt(startState.selection.main.head).number;
    return { first: Math.min(start, last), last };
  }
  const isTyped = change.isUserEvent("input.type") || change.isUserEvent("delete");
  return isTyped ? (kept ?? { first: last, last }) : undefined;
}

export const typedLines = StateField.define<TypedLines | undefined>({
  create: () => undefined,
  update: nextLines,
});

export const watchTypedLines = (onChange: (lines: TypedLines | undefined) => void): Extension => [
  typedLines,
  ViewPlugin.define((view) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const endAfter = (delay: number): void => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        if (view.hasFocus && currentCompletions(view.state).length > 0) endAfter(PAUSE_MS);
        else view.dispatch({ effects: endTyping.of(null) });
      }, delay);
    };
    return {
      update({ state, startState, docChanged, focusChanged }) {
        const lines = state.field(typedLines);
        if (lines !== startState.field(typedLines)) onChange(lines);
        if (lines === undefined) clearTimeout(timer);
        else if (docChanged || focusChanged) endAfter(view.hasFocus ? PAUSE_MS : 0);
      },
      destroy() {
        clearTimeout(timer);
        onChange(undefined);
      },
    };
  }),
];
