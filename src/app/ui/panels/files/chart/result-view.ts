/** The read-only CodeMirror view of a chart's result, and the marks that it shares with a template's editor. */
import { EditorState, StateEffect, StateField, type Extension } from "@codemirror/state";
import { Decoration, EditorView, MatchDecorator, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import { editorTheme } from "../../../core/components/editor-setup";
import { changeBetween } from "../../../core/manifest-editor/editor-view";
import type { ShownLine } from "./result-lines";

const ACTION = Decoration.mark({ class: "chart-action" });
const MARKED = Decoration.line({ class: "chart-marked" });
const SOURCE = Decoration.line({ class: "chart-source" });

const actions = new MatchDecorator({ regexp: /\{\{.*?(?:\}\}|$)/g, decoration: ACTION });

/** Colours a template's actions, and nothing else. */
export const templateColours: Extension = [
  EditorView.editorAttributes.of({ class: "chart-template" }),
  ViewPlugin.define(
    (view) => ({
      decorations: actions.createDeco(view),
      update(update: ViewUpdate): void {
        this.decorations = actions.updateDeco(update, this.decorations);
      },
    }),
    { decorations: ({ decorations }) => decorations },
  ),
];

interface Shown {
  readonly lines: readonly ShownLine[];
  readonly marked: ReadonlySet<number>;
}

const show = StateEffect.define<Shown>();

const shown = StateField.define<Shown>({
  create: () => ({ lines: [], marked: new Set() }),
  update: (value, { effects }) => effects.find((effect) => effect.is(show))?.value ?? value,
});

/** Decorates only the lines in view, since a result may have many thousands. */
const marks = EditorView.decorations.of(({ state, viewport }) => {
  const { lines, marked } = state.field(shown);
  const first = state.doc.lineAt(viewport.from).number;
  const ranges = lines
    .slice(first - 1, state.doc.lineAt(viewport.to).number)
    .flatMap(({ line, parts }, index) => {
      const { from: start, length, number } = state.doc.line(first + index);
      return [
        ...(marked.has(number) ? [MARKED.range(start)] : []),
        ...(line === undefined ? [SOURCE.range(start)] : []),
        ...parts
          .filter(({ from, to }) => from < Math.min(to, length))
          .map(({ from, to }) => ACTION.range(start + from, start + Math.min(to, length))),
      ];
    });
  return Decoration.set(ranges, true);
});

function revealMark(view: EditorView): void {
  const [first] = view.state.field(shown).marked;
  if (first !== undefined)
    view.dispatch({ effects: EditorView.scrollIntoView(view.state.doc.line(first).from, { yMargin: 48 }) });
}

/** Problems and notes that appear below the result make it lower. */
const markStaysInView = ViewPlugin.define((view) => {
  const observer = new ResizeObserver(() => revealMark(view));
  observer.observe(view.dom);
  return { destroy: () => observer.disconnect() };
});

export function createResultView(
  parent: HTMLElement,
  label: string,
  onChoose: (line: ShownLine) => void,
): EditorView {
  const onClick = ({ clientX: x, clientY: y }: MouseEvent, view: EditorView): void => {
    const { state } = view;
    const line = state.field(shown).lines[state.doc.lineAt(view.posAtCoords({ x, y }, false)).number - 1];
    // The click may have ended a selection, to be copied.
    if (line && getSelection()?.isCollapsed !== false) onChoose(line);
  };
  const extensions = [
    editorTheme,
    shown,
    marks,
    markStaysInView,
    EditorState.readOnly.of(true),
    EditorView.editable.of(false),
    EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
    EditorView.domEventObservers({ click: onClick }),
  ];
  return new EditorView({ parent, state: EditorState.create({ extensions }) });
}

/** Replaces only what has changed, so that the view stays where it is. */
export function showResult(view: EditorView, lines: readonly ShownLine[], marked: readonly number[]): void {
  const isSame = view.state.field(shown).lines === lines;
  const changes = isSame
    ? []
    : changeBetween(view.state.doc.toString(), lines.map(({ text }) => text).join("\n"));
  view.dispatch({ changes, effects: show.of({ lines, marked: new Set(marked) }) });
  revealMark(view);
}
