import type { ReactNode } from "react";
import { draftMessages } from "../../../i18n/drafts";
import { useEditorDrafts } from "./draft-store";

/** Warns while an editor's draft would not outlast its tab. */
export function StorageNote({
  editor,
  className = "",
}: {
  readonly editor: string;
  readonly className?: string;
}): ReactNode {
  const storage = useEditorDrafts(({ held }) => held[editor]?.storage ?? "localStorage");
  if (storage === "localStorage") return null;
  return (
    <p role="alert" className={`text-xs text-bad ${className}`}>
      {draftMessages().unstored[storage]}
    </p>
  );
}
