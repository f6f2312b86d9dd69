/** The terminal's editor, with YAML highlighting. */
import { EditorView } from "@codemirror/view";
import { editorSetup } from "../../core/components/editor-setup";
import { yamlSupport } from "../../core/components/editor-yaml";

export interface CodeEditor {
  readonly text: () => string;
  readonly destroy: () => void;
}

export interface CodeEditorOptions {
  readonly text: string;
  readonly label: string;
  readonly onChange: (text: string) => void;
  readonly onSave: () => void;
  readonly onClose: () => void;
}

/** Mounts an editor in `parent` and focuses it. */
export function codeEditor(parent: HTMLElement, options: CodeEditorOptions): CodeEditor {
  const keys = { "Mod-s": options.onSave, Escape: options.onClose };
  const extensions = [editorSetup({ ...options, keys }), yamlSupport()];
  const view = new EditorView({ parent, doc: options.text, extensions });
  view.focus();
  return { text: () => view.state.doc.toString(), destroy: () => view.destroy() };
}
