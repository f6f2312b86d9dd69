/** The CodeMirror setup that the page's editors share: colours, search, history and keys. */
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { indentUnit } from "@codemirror/language";
import { closeSearchPanel, findNext, findPrevious, openSearchPanel, search } from "@codemirror/search";
import { EditorState, type Extension } from "@codemirror/state";
import {
  EditorView,
  drawSelection,
  highlightActiveLine,
  keymap,
  lineNumbers,
  type KeyBinding,
} from "@codemirror/view";
import { dockMessages } from "../../../i18n/dock";

/** Mixed with the text colour for enough contrast on a highlighted line. */
export const KEY_COLOUR = "color-mix(in srgb, var(--pull) 70%, var(--ink))";

export const editorTheme = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", backgroundColor: "var(--bg2)", fontSize: "var(--size-sm)" },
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
    borderRadius: "var(--corner-sm)",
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
  // Takes precedence over an editor's own Escape binding.
  { ...anywhere, key: "Escape", run: closeSearchPanel },
];

/** Makes Tab move the focus instead of indenting, until another key is pressed. */
export const releaseTab = (view: EditorView): void => view.setTabFocusMode(Infinity);

export const tabHandling = EditorView.domEventObservers({
  focus: (_, view) => releaseTab(view),
  click: (_, view) => view.setTabFocusMode(false),
});

interface EditorSetup {
  readonly label: string;
  /** Handlers by CodeMirror key name. These keys never reach the page. */
  readonly keys: Readonly<Record<string, (view: EditorView) => void>>;
  readonly onChange?: (text: string) => void;
}

export function editorSetup({ label, keys, onChange }: EditorSetup): Extension {
  const bindings = Object.entries(keys).map(([key, handler]): KeyBinding => ({
    key,
    run: (view) => {
      handler(view);
      return true;
    },
    stopPropagation: true,
  }));
  return [
    keymap.of([...searchKeys, ...bindings, ...defaultKeymap, ...historyKeymap, indentWithTab]),
    search({ top: true }),
    searchTheme,
    EditorState.phrases.of(dockMessages().editor.search),
    lineNumbers(),
    history(),
    drawSelection(),
    highlightActiveLine(),
    indentUnit.of("  "),
    editorTheme,
    EditorView.contentAttributes.of({ "aria-label": label }),
    EditorView.updateListener.of((update) => {
      if (update.docChanged) onChange?.(update.state.doc.toString());
    }),
  ];
}
