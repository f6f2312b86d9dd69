/** CodeMirror's support for images: pasting, dropping, and folded `data:` addresses. */
import type { Extension, Text } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, WidgetType, type DecorationSet } from "@codemirror/view";
import { deckMessages } from "../../../i18n/deck";
import { attempt } from "../../core/actions/requests";
import { addImages, markdownOf, registerEditor, type AddedImage } from "./add-images";

const LONG_DATA = /(?<=;base64,)[\w+/=]{80}[\w+/=]*/g;

class FoldedData extends WidgetType {
  override toDOM(): HTMLElement {
    return Object.assign(document.createElement("span"), { className: "cm-folded", textContent: "…" });
  }
}

const FOLDED = Decoration.replace({ widget: new FoldedData() });

function foldedData(doc: Text): DecorationSet {
  const ranges = doc.toJSON().flatMap((row, i) =>
    row.includes("data:image/")
      ? Array.from(row.matchAll(LONG_DATA), ({ index, 0: digits }) => {
          const from = doc.line(i + 1).from + index;
          return FOLDED.range(from, from + digits.length);
        })
      : [],
  );
  return Decoration.set(ranges);
}

/** Selects the first description, so that typing replaces it. */
function insertImages(view: EditorView, images: readonly AddedImage[]): void {
  const { doc, selection } = view.state;
  const line = doc.lineAt(selection.main.from);
  const before = doc.sliceString(line.from, selection.main.from);
  const [first] = images;
  view.focus();
  if (first && images.length === 1 && before.endsWith("]("))
    return view.dispatch(view.state.replaceSelection(first.name));
  // Only an empty line, an empty item or a table's cell takes an image at the cursor.
  const isInPlace = /^\s*(?:[-*+] +|\d+\. +)?$|^\s*\|/.test(line.text);
  const from = isInPlace ? selection.main.from : line.to;
  const [gap, end] = isInPlace ? ["", ""] : ["\n\n", doc.sliceString(from, from + 2).trim() && "\n"];
  const anchor = from + gap.length + "![".length;
  view.dispatch({
    changes: { from, insert: gap + markdownOf(images) + end },
    selection: { anchor, head: anchor + (first?.description.length ?? 0) },
    scrollIntoView: true,
  });
}

const handlers = EditorView.domEventHandlers({
  paste({ clipboardData }) {
    const files = [...(clipboardData?.files ?? [])];
    // Office programs add a picture of the text that was copied.
    const isText = ["text/plain", "text/html"].every((type) => clipboardData?.getData(type).trim());
    if (files.length === 0 || isText) return false;
    const assets = files.map((file) => ({ path: file.name, read: () => Promise.resolve(file) }));
    attempt(deckMessages().images.add, addImages(assets));
    return true;
  },
  /** The page receives the files, and passes images on to `addImages`. CodeMirror would insert an SVG's text. */
  drop({ dataTransfer, clientX, clientY }, view) {
    if (![...(dataTransfer?.files ?? [])].some(({ type }) => /^image\/|zip/.test(type))) return false;
    view.dispatch({ selection: { anchor: view.posAtCoords({ x: clientX, y: clientY }, false) } });
    return true;
  },
});

export const imageSupport: Extension = [
  handlers,
  ViewPlugin.define((view) => ({ destroy: registerEditor((images) => insertImages(view, images)) })),
  EditorView.decorations.compute(["doc"], ({ doc }) => foldedData(doc)),
  EditorView.atomicRanges.of(({ state }) => foldedData(state.doc)),
];
