/** The editor of Files, `vi`, `kubectl edit` and Edit YAML. */
import type { EditorView } from "@codemirror/view";
import { useEffect, useEffectEvent, useLayoutEffect, useRef, type ReactNode } from "react";
import type { EditorProblem } from "./editor-problem";
import { createView, destroyView, replaceText, revealLine, type EditorOptions } from "./editor-view";
import { TemplateButton } from "./template-button";
import { underline } from "./underlines";
import "./manifest-editor.css";

/** Each new request is carried out once. Without a `line`, it only moves the focus. */
export interface CursorRequest {
  readonly line?: number | undefined;
  readonly takesFocus: boolean;
  readonly scrollsTo?: "center" | "start";
}

interface Props extends EditorOptions {
  /** Undefined while the text is being checked. The underlines then move with the text. */
  readonly problems: readonly EditorProblem[] | undefined;
  readonly request: CursorRequest | undefined;
  readonly hasTemplateButton?: boolean;
}

/** Give it a React `key` for each file. */
export function ManifestEditor(props: Props): ReactNode {
  const { text, problems, request, hasHelp = true, hasTemplateButton = false } = props;
  const parent = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView>(null);
  const latest = useEffectEvent(() => props);
  useEffect(() => {
    if (!parent.current) return undefined;
    const { stateKey } = latest();
    const view = createView(parent.current, () => latest());
    editor.current = view;
    return () => destroyView(view, stateKey);
  }, []);
  // Before the next key, which would otherwise overwrite a change from another tab.
  useLayoutEffect(() => {
    if (editor.current) replaceText(editor.current, text);
  }, [text]);
  useEffect(() => {
    if (editor.current && problems) underline(editor.current, problems);
  }, [problems]);
  useEffect(() => {
    const view = editor.current;
    if (!view || !request) return;
    if (request.line !== undefined) revealLine(view, request.line, request.scrollsTo ?? "center");
    if (request.takesFocus) view.focus();
  }, [request]);
  return (
    <div ref={parent} className="manifest-editor relative min-h-0 min-w-0 flex-auto" translate="no">
      {hasHelp && hasTemplateButton && <TemplateButton editor={editor} />}
    </div>
  );
}
