/** A minimal CodeMirror editor with YAML highlighting and the page's colours. */
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { HighlightStyle, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { closeSearchPanel, findNext, findPrevious, openSearchPanel, search } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import {
  EditorView,
  drawSelection,
  highlightActiveLine,
  keymap,
  lineNumbers,
  type KeyBinding,
} from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { text } from "../../i18n/text";

/** Mixed with the text colour for enough contrast on the active line. */
const KEY_COLOUR = "color-mix(in srgb, var(--pull) 85%, var(--ink))";

const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: KEY_COLOUR },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--gold)" },
  { tag: [tags.comment, tags.meta], color: "var(--dim)" },
  { tag: [tags.string, tags.content], color: "var(--ink)" },
  { tag: tags.punctuation, color: "var(--mut)" },
]);

const editorTheme = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", backgroundColor: "var(--bg2)", fontSize: "13px" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.45" },
  ".cm-gutters": { backgroundColor: "var(--bg2)", color: "var(--dim)", border: "0" },
  ".cm-activeLine, .cm-activeLineGutter": { backgroundColor: "var(--card2)" },
  ".cm-cursor": { borderLeftColor: "var(--gold)", borderLeftWidth: "2px" },
  "&.cm-focused .cm-selectionBackground, .cm-selectionBackground": {
    backgroundColor: "var(--line2) !important",
  },
  "&.cm-focused": { outline: "none" },
});

const searchTheme = EditorView.theme({
  ".cm-panels": { backgroundColor: "var(--card2)", color: "var(--ink)", borderColor: "var(--line)" },
  ".cm-panel.cm-search": { padding: "6px 28px 6px 12px" },
  ".cm-textfield, .cm-button": {
    backgroundImage: "none",
    backgroundColor: "var(--bg2)",
    color: "var(--ink)",
    border: "1px solid var(--line2)",
    borderRadius: "4px",
  },
  ".cm-panel.cm-search [name=close]": { color: "var(--ink)", right: "8px" },
  ".cm-searchMatch": { backgroundColor: "color-mix(in srgb, var(--gold) 25%, transparent)" },
  ".cm-searchMatch-selected": { backgroundColor: "color-mix(in srgb, var(--gold) 50%, transparent)" },
});

/** Only visible lines are in the DOM, so the browser's own search would miss the rest. */
const anywhere: Partial<KeyBinding> = {
  scope: "editor search-panel",
  preventDefault: true,
  stopPropagation: true,
};
const searchKeys: readonly KeyBinding[] = [
  { ...anywhere, key: "Mod-f", run: openSearchPanel },
  { ...anywhere, key: "F3", run: findNext, shift: findPrevious },
  { ...anywhere, key: "Mod-g", run: findNext, shift: findPrevious },
  // Takes precedence over the Escape binding that closes the editor.
  { ...anywhere, key: "Escape", run: closeSearchPanel },
];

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
  const act = (run: () => void) => (): boolean => {
    run();
    return true;
  };
  const view = new EditorView({
    parent,
    state: EditorState.create({
      doc: options.text,
      extensions: [
        keymap.of([
          ...searchKeys,
          { key: "Mod-s", run: act(options.onSave), preventDefault: true, stopPropagation: true },
          { key: "Escape", run: act(options.onClose), preventDefault: true, stopPropagation: true },
        ]),
        search({ top: true }),
        searchTheme,
        EditorState.phrases.of(text.editor.search),
        lineNumbers(),
        history(),
        drawSelection(),
        highlightActiveLine(),
        indentUnit.of("  "),
        yaml(),
        syntaxHighlighting(colours),
        editorTheme,
        keymap.of([...defaultKeymap, ...historyKeymap, indentWithTab]),
        EditorView.contentAttributes.of({ "aria-label": options.label }),
        EditorView.updateListener.of((update) => {
          if (update.docChanged) options.onChange(update.state.doc.toString());
        }),
      ],
    }),
  });
  view.focus();
  return { text: () => view.state.doc.toString(), destroy: () => view.destroy() };
}
