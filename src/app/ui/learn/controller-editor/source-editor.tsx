/** A controlled CodeMirror editor that can mark one line and flag another as faulty. */
import { clsx } from "clsx";
import { completionStatus } from "@codemirror/autocomplete";
import { Compartment, EditorState, type Extension } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";
import { useEffect, useEffectEvent, useRef, type ReactNode } from "react";
import { editorMessages } from "../../../i18n/controller-editor";
import { editorSetup, releaseTab, tabHandling } from "../../core/components/editor-setup";
import { yamlSupport } from "../../core/components/editor-yaml";
import { marginBelowCursor } from "../../core/components/editor-margin";
import { javascriptSupport, syntaxErrorLine } from "./javascript";

interface Props {
  readonly text: string;
  readonly label: string;
  readonly isYaml: boolean;
  readonly readOnly: boolean;
  readonly markedLine: number | undefined;
  readonly errorLine: number | undefined;
  /** The line to scroll to. */
  readonly revealedLine: number | undefined;
  readonly onChange: (text: string) => void;
  readonly onSyntaxError: (line: number | undefined) => void;
  readonly onRun: () => void;
}

/** Code is incomplete while it is being typed, so errors are reported only after a pause. */
const SYNTAX_DELAY_MS = 1000;

const lineMarks = new Compartment();

const lineClass = (line: number | undefined, name: string): Extension =>
  EditorView.decorations.compute(["doc"], ({ doc }) =>
    line && line <= doc.lines
      ? Decoration.set(Decoration.line({ class: name }).range(doc.line(line).from))
      : Decoration.none,
  );

function reveal(view: EditorView | null, line: number | undefined): void {
  if (!view || !line || line > view.state.doc.lines) return;
  view.dispatch({ effects: EditorView.scrollIntoView(view.state.doc.line(line).from, { yMargin: 20 }) });
}

export function SourceEditor(props: Props): ReactNode {
  const { text, label, isYaml, readOnly, markedLine, errorLine, revealedLine, onSyntaxError } = props;
  const parent = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView>(null);
  const latest = useEffectEvent(() => props);

  useEffect(() => {
    if (!parent.current) return;
    // Each change is saved, so Ctrl+S only has to suppress the browser's dialog.
    const keys = { "Mod-Enter": () => latest().onRun(), "Mod-s": () => undefined, Escape: releaseTab };
    const extensions = [
      editorSetup({
        label,
        keys,
        onChange: (changed) => changed !== latest().text && !readOnly && latest().onChange(changed),
      }),
      isYaml ? yamlSupport() : javascriptSupport(),
      EditorState.readOnly.of(readOnly),
      EditorState.phrases.of({ Completions: editorMessages().completions }),
      EditorView.contentAttributes.of({ tabindex: "0", "aria-describedby": "controller-keys" }),
      EditorView.lineWrapping,
      // A message that appears below the editor must not cover the cursor.
      marginBelowCursor(2.5),
      tabHandling,
      lineMarks.of([]),
    ];
    const view = new EditorView({ parent: parent.current, doc: latest().text, extensions });
    editor.current = view;
    return () => view.destroy();
  }, [label, isYaml, readOnly]);

  useEffect(() => {
    const view = editor.current;
    if (!view) return;
    const { doc } = view.state;
    if (doc.toString() !== text) view.dispatch({ changes: { from: 0, to: doc.length, insert: text } });
    onSyntaxError(undefined);
    if (isYaml) return;
    const timer = setTimeout(() => {
      if (completionStatus(view.state) === null) onSyntaxError(syntaxErrorLine(view.state));
    }, SYNTAX_DELAY_MS);
    return () => clearTimeout(timer);
  }, [text, isYaml, onSyntaxError]);

  useEffect(() => {
    const marks = [lineClass(markedLine, "marked-line"), lineClass(errorLine, "error-line")];
    editor.current?.dispatch({ effects: lineMarks.reconfigure(marks) });
  }, [markedLine, errorLine]);
  useEffect(() => reveal(editor.current, revealedLine), [revealedLine]);

  return (
    <div
      ref={parent}
      className={clsx(
        "controller-code group flex min-h-[12em] flex-[1_1_0] flex-col-reverse",
        "border-t border-line2 min-[1000px]:min-h-[5em]",
      )}
    >
      <small
        id="controller-keys"
        className="hidden px-[0.8em] text-right text-smallest text-mut sm:group-focus-within:block"
      >
        {editorMessages().keys}
      </small>
    </div>
  );
}
