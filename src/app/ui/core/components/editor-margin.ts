import { completionStatus } from "@codemirror/autocomplete";
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

/** Keeps this many lines free below the cursor, also at the end of the text. */
export const marginBelowCursor = (lines: number): Extension => [
  // CodeMirror would hide the completions of a line within the margin.
  EditorView.scrollMargins.of((view) =>
    completionStatus(view.state) === "active" ? null : { bottom: lines * view.defaultLineHeight },
  ),
  EditorView.theme({ ".cm-scroller .cm-content": { paddingBottom: `${lines}lh` } }),
];
