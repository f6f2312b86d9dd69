/**
 * The editor panel, to the right of the stage and dock: manifests are long and narrow, and the stage stays visible.
 * Escape closes it without saving; the changes can be restored.
 */
import { useEffect, useRef, useState } from "react";
import type { ReactNode } from "react";
import { createPortal } from "react-dom";
import { Button } from "../../core/components/button";
import { text } from "../../../i18n/text";
import { codeEditor, type CodeEditor } from "./code-editor";
import { closeUnsaved, initialText, keepDraft, save, type Editing } from "./editing";

export function EditorPanel({
  editing,
  shown,
}: {
  readonly editing: Editing;
  readonly shown: boolean;
}): ReactNode {
  const place = useRef<HTMLDivElement>(null);
  const editor = useRef<CodeEditor>(null);
  const [changed, setChanged] = useState(false);
  const label = text.editor.label(editing.name);
  useEffect(() => {
    if (place.current === null) return;
    const first = initialText(editing);
    setChanged(first !== editing.text);
    const made = codeEditor(place.current, {
      text: first,
      label: text.editor.label(editing.name),
      onChange: (now) => setChanged(now !== editing.text),
      onSave: () => save(made.text()),
      onClose: () => closeUnsaved(made.text(), made.text() !== editing.text),
    });
    editor.current = made;
    return () => {
      keepDraft(editing, made.text());
      made.destroy();
    };
  }, [editing]);
  const now = (): string => editor.current?.text() ?? editing.text;
  const right = document.getElementById("editor-place");
  if (right === null) return null;
  return createPortal(
    <section
      className="editor flex h-full flex-col border-l border-line bg-bg2"
      hidden={!shown}
      aria-label={label}
    >
      <header className="flex flex-none items-center gap-2.5 border-b border-line p-[4px_12px_6px_16px]">
        <span translate="no" className="mono truncate">
          {editing.name}
        </span>
        {changed && <span className="text-[11.5px] text-gold">{text.editor.changed}</span>}
        <span className="ml-auto" />
        <Button tone="primary" title={text.editor.saveKeys} onClick={() => save(now())}>
          {text.editor.save}
        </Button>
        <Button title={text.editor.close} onClick={() => closeUnsaved(now(), now() !== editing.text)}>
          {text.dock.closeShort}
        </Button>
      </header>
      <div ref={place} className="min-h-0 flex-1" />
      {/* Show the keys, since the editor is launched as vi but has other bindings. */}
      <p className="border-t border-line px-4 py-[5px] text-[12px] text-mut [@media(hover:none)]:hidden">
        {text.editor.saveKeys} · {text.editor.close}
      </p>
    </section>,
    right,
  );
}
