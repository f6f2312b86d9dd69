import type { ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { useStorageMessage } from "../../core/actions/storage-message";
import { useProgress } from "../../core/progress/progress-store";

/** Warns while the learner's progress exists only in this tab. */
export function StorageWarning({ isHomework = false }: { readonly isHomework?: boolean }): ReactNode {
  const message = useStorageMessage(useProgress(({ fault }) => fault));
  if (!message) return null;
  return (
    <p role="alert" className="rounded-md border border-bad px-3 py-2" data-progress-not-stored>
      {message} {isHomework && learningMessages().assignment.saveBeforeClosing}
    </p>
  );
}
