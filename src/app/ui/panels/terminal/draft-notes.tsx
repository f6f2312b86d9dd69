/** Offers to restore the unsaved changes of `vi` and `kubectl edit`. */
import type { ReactNode } from "react";
import { baseName } from "../../../../shared/text/path";
import { dockMessages } from "../../../i18n/dock";
import { text } from "../../../i18n/text";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import type { EditorDraft } from "../../core/editor-drafts/draft-records";
import { removeDraft, useEditorDrafts } from "../../core/editor-drafts/draft-store";
import { reopen } from "./reopen";

/** Works also if the draft's object or pod no longer exists. */
async function openInFiles({ editor, name, text: content }: EditorDraft): Promise<void> {
  const { openNewFile, openNewFiles } = await import("../../core/files/open-in-files");
  if (editor === "file") await openNewFiles([{ name: baseName(name), text: content }]);
  else await openNewFile({ name: `${name.replace(/\W+/g, "-")}.yaml`, text: content });
}

export function DraftNotes(): ReactNode {
  const drafts = useEditorDrafts((state) => state.drafts).filter(({ editor }) => editor !== "inspector");
  if (drafts.length === 0) return null;
  return (
    <div
      className="max-h-[min(40%,6.5rem)] min-h-9 flex-none overflow-auto border-t border-line"
      role="status"
    >
      {drafts.map((draft) => (
        <div
          key={draft.id}
          role="group"
          aria-label={draft.name}
          className="flex flex-wrap items-center gap-x-2.5 px-4 py-1 text-sm text-mut wrap-anywhere"
        >
          {dockMessages().editor.unsaved(draft.name)}
          <Button onClick={() => reopen(draft)}>{dockMessages().editor.reopen}</Button>
          <Button tone="plain" onClick={() => attempt(text.menu.openInFiles, openInFiles(draft))}>
            {text.menu.openInFiles}
          </Button>
          <Button tone="plain" onClick={() => removeDraft(draft)}>
            {dockMessages().editor.dismiss}
          </Button>
        </div>
      ))}
    </div>
  );
}
