/** Wraps long lines, and keeps their indentation. */
import { RangeSetBuilder, type Extension } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, type DecorationSet, type ViewUpdate } from "@codemirror/view";
import { ARROW_MASK, hangingIndent, indentationOf, WRAPPED_LINE } from "../components/hanging-indent";

/** A break right after the indentation would leave an empty row. */
const UNBROKEN = Decoration.mark({ attributes: { style: "white-space: pre" } });

function indentsOf({ state, viewportLineBlocks }: EditorView): DecorationSet {
  const builder = new RangeSetBuilder<Decoration>();
  for (const block of viewportLineBlocks) {
    const { from, text } = state.doc.lineAt(block.from);
    // The placeholder would inherit the negative indent, and CodeMirror hides a popup whose position is clipped.
    if (text === "") continue;
    const indentation = indentationOf(text);
    const indent = hangingIndent(indentation);
    // CodeMirror's own padding is 6 px.
    const style = `padding-left: calc(6px + ${indent}); --indent: ${indent}`;
    builder.add(from, from, Decoration.line({ class: WRAPPED_LINE, attributes: { style } }));
    if (indentation > 0 && /[!-~]/.test(text.charAt(indentation)))
      builder.add(from, from + indentation + 1, UNBROKEN);
  }
  return builder.finish();
}

const indents = ViewPlugin.define(
  (view) => ({
    decorations: indentsOf(view),
    update({ docChanged, viewportChanged }: ViewUpdate): void {
      if (docChanged || viewportChanged) this.decorations = indentsOf(view);
    },
  }),
  { decorations: ({ decorations }) => decorations },
);

export const wrappedLines: Extension = [
  EditorView.lineWrapping,
  EditorView.editorAttributes.of({ style: `--arrow: ${ARROW_MASK}` }),
  indents,
];
