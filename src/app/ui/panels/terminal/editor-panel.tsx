/**
 * The editor panel, to the right of the stage and dock: manifests are long and narrow, and the stage stays visible.
 * Escape closes it without saving; the changes can be restored.
 */
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import { createPortal } from "react-dom";
import { Button } from "../../core/components/button";
import type { EditorDraft } from "../../core/editor-drafts/draft-records";
import { removeDraft, useEditorDrafts } from "../../core/editor-drafts/draft-store";
import { StorageNote } from "../../core/editor-drafts/storage-note";
import { CheckedEditor } from "../../core/manifest-editor/checked-editor";
import { dockMessages } from "../../../i18n/dock";
import { draftMessages } from "../../../i18n/drafts";
import { text } from "../../../i18n/text";
import { EditSession } from "./edit-session";
import { closeEditor, TERMINAL_EDITOR, type Editing } from "./editing";

/** Offers the newest other draft of the open file. */
function DraftOffer({
  session,
  onRestored,
}: {
  readonly session: EditSession;
  readonly onRestored: (draft: EditorDraft) => void;
}): ReactNode {
  const draft = useEditorDrafts(({ drafts, held }) =>
    drafts.find((one) => one.id !== held[TERMINAL_EDITOR]?.id && session.accepts(one)),
  );
  if (!draft) return null;
  const restore = (): void => {
    session.restore(draft);
    onRestored(draft);
  };
  const time = new Date(draft.saved).toLocaleString(document.documentElement.lang, {
    dateStyle: "medium",
    timeStyle: "short",
  });
  return (
    <div
      role="status"
      className="flex flex-none flex-wrap items-center gap-x-2.5 border-b border-line px-4 py-1 text-sm"
    >
      {draftMessages().offer(time)}
      <Button onClick={restore}>{draftMessages().restore}</Button>
      <Button tone="plain" onClick={() => removeDraft(draft)}>
        {dockMessages().editor.dismiss}
      </Button>
    </div>
  );
}

/** As in `vi +12 FILE`. */
function firstLineOf({ command, input }: Editing): (() => number) | undefined {
  const line = /\b(?:vim?|nano) \+(\d+) /.exec(input || command)?.[1];
  return line === undefined ? undefined : () => Number(line);
}

interface EditorPanelProps {
  readonly editing: Editing;
  readonly shown: boolean;
}

/** A restored draft mounts the editor again, with that text. */
export function EditorPanel(props: EditorPanelProps): ReactNode {
  const [restored, setRestored] = useState("");
  return <OpenEditor key={restored} {...props} onRestored={({ id }) => setRestored(id)} />;
}

function OpenEditor({
  editing,
  shown,
  onRestored,
}: EditorPanelProps & { readonly onRestored: (draft: EditorDraft) => void }): ReactNode {
  const [open, setOpen] = useState<{ readonly session: EditSession; readonly content: string }>();
  const label = text.editor.label(editing.name);
  // A session writes to the store of drafts as it starts, which rendering must not do.
  useEffect(() => {
    const session = EditSession.of(editing);
    // oxlint-disable-next-line react/set-state-in-effect -- the session exists only now
    setOpen({ session, content: session.text });
  }, [editing]);
  const session = open?.session;
  const changed = open !== undefined && open.content !== editing.text;
  const right = document.getElementById("editor-place");
  if (right === null) return null;
  return createPortal(
    <section
      className="editor flex h-full text-sm in-data-present:text-lg flex-col border-l border-line bg-bg2"
      hidden={!shown}
      aria-label={label}
    >
      <header className="flex flex-none items-center gap-2.5 border-b border-line p-[4px_12px_6px_16px]">
        <span translate="no" className="mono truncate">
          {editing.name}
        </span>
        {changed && <span className="text-xs text-gold">{dockMessages().editor.changed}</span>}
        <span className="ml-auto" />
        <Button tone="primary" title={dockMessages().editor.saveKeys} onClick={() => session?.save()}>
          {dockMessages().editor.save}
        </Button>
        <Button title={dockMessages().editor.close} onClick={() => closeEditor(null)}>
          {text.dock.closeShort}
        </Button>
      </header>
      {session && <DraftOffer session={session} onRestored={onRestored} />}
      <StorageNote editor={TERMINAL_EDITOR} className="border-b border-line px-4 py-1" />
      {open && (
        <CheckedEditor
          key={open.session.key}
          name={editing.name}
          purpose={open.session.editsObjects ? "update" : "file"}
          text={open.content}
          firstLine={firstLineOf(editing)}
          label={label}
          keys={{ "Mod-s": () => open.session.save(), Escape: () => closeEditor(null) }}
          onChange={(content) => {
            open.session.change(content);
            setOpen({ ...open, content });
          }}
        />
      )}
      {/* Show the keys, since the editor is launched as vi but has other bindings. */}
      <p className="border-t border-line px-4 py-[5px] text-xs text-mut [@media(hover:none)]:hidden">
        {dockMessages().editor.saveKeys} · {dockMessages().editor.close}
      </p>
    </section>,
    right,
  );
}
