/** CodeMirror for a draft, large enough for a projector. Labels replace the blocks' fences. */
import { Compartment, EditorState, type Range, type Text } from "@codemirror/state";
import { Decoration, EditorView, WidgetType, type DecorationSet } from "@codemirror/view";
import { useEffect, useEffectEvent, useRef, type ReactNode, type RefObject } from "react";
import { own } from "../../../../shared/data/own";
import { deckEditorMessages } from "../../../i18n/deck-editor";
import { replayMessages } from "../../../i18n/replay";
import { editorSetup } from "../../core/components/editor-setup";
import { deckSupport, markedLines } from "../deck-editor/language";
import { blocksOf, type Span } from "../deck/edits";
import type { DraftError } from "./draft";

class BlockLabel extends WidgetType {
  readonly #text: string;

  constructor(text: string) {
    super();
    this.#text = text;
  }

  override eq(other: BlockLabel): boolean {
    return other.#text === this.#text;
  }

  override toDOM(): HTMLElement {
    const className = "font-sans font-semibold text-mut";
    return Object.assign(document.createElement("span"), { className, textContent: this.#text });
  }
}

const HIDDEN = Decoration.replace({});

function labels(doc: Text): DecorationSet {
  const ranges = blocksOf(doc.toJSON()).flatMap(({ name, open, close }): Range<Decoration>[] => {
    const label = own(replayMessages().blocks, name);
    if (label === undefined || close >= doc.lines) return [];
    const [first, last] = [doc.line(open + 1), doc.line(close + 1)];
    const widget = Decoration.replace({ widget: new BlockLabel(label) });
    return [widget.range(first.from, first.to), HIDDEN.range(last.from, last.to)];
  });
  return Decoration.set(ranges);
}

const theme = EditorView.theme({
  "&.cm-editor": { fontSize: "1em" },
  "&.cm-editor .cm-scroller": { lineHeight: "1.35", fontVariantLigatures: "none" },
});
const marks = new Compartment();

interface Props {
  readonly viewRef: RefObject<EditorView | null>;
  readonly initialText: string;
  readonly selected: Span;
  readonly errors: readonly DraftError[];
  readonly onChange: (text: string) => void;
  readonly onReplay: () => void;
  /** A clicker's forward key. */
  readonly onForward: () => void;
}

export function DraftEditor(props: Props): ReactNode {
  const { viewRef, errors } = props;
  const parent = useRef<HTMLDivElement>(null);
  const latest = useEffectEvent(() => props);

  useEffect(() => {
    if (!parent.current) return;
    const { initialText, selected } = latest();
    const view = new EditorView({
      parent: parent.current,
      doc: initialText,
      selection: { anchor: selected.from, head: selected.to },
      scrollTo: EditorView.scrollIntoView(selected.from, { y: "center" }),
      extensions: [
        editorSetup({
          label: replayMessages().editor,
          keys: { "Mod-Enter": () => latest().onReplay(), PageDown: () => latest().onForward() },
          onChange: (text) => latest().onChange(text),
        }),
        deckSupport(),
        EditorState.phrases.of({ Completions: deckEditorMessages().editor.completions }),
        EditorView.contentAttributes.of({ tabindex: "0" }),
        EditorView.decorations.compute(["doc"], ({ doc }) => labels(doc)),
        EditorView.atomicRanges.of(({ state }) => labels(state.doc)),
        theme,
        marks.of([]),
      ],
    });
    // Tab leads to the buttons, since Esc closes the dialog.
    view.setTabFocusMode(true);
    view.focus();
    viewRef.current = view;
    return () => view.destroy();
  }, [viewRef]);

  useEffect(() => {
    const view = viewRef.current;
    if (!view) return;
    const { doc, selection } = view.state;
    view.dispatch({
      effects: marks.reconfigure(markedLines(errors.map((error) => ({ ...error, isError: true })))),
    });
    if (!errors[0]) return;
    const { from, to } = doc.line(Math.min(Math.max(1, errors[0].line), doc.lines));
    const isThere = selection.main.head >= from && selection.main.head <= to;
    view.focus();
    view.dispatch({
      ...(!isThere && { selection: { anchor: to } }),
      effects: EditorView.scrollIntoView(to, { y: "center" }),
    });
  }, [viewRef, errors]);

  return (
    <div
      ref={parent}
      className="min-h-0 flex-1 overflow-hidden rounded-md border border-line2"
      translate="no"
      data-replay-editor
    />
  );
}
