import type { ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { useLabProgress } from "../../core/labs/lab-progress";
import { useUnstoredKeys } from "./progress";

/** Warns while the learner's progress exists only in this tab. */
export function StorageWarning({ isHomework = false }: { readonly isHomework?: boolean }): ReactNode {
  const isStored = useUnstoredKeys(({ keys }) => keys.length === 0);
  const areLabsStored = useLabProgress((state) => state.isStored);
  const { progress, assignment } = learningMessages();
  if (isStored && areLabsStored) return null;
  return (
    <p role="alert" className="rounded-lg border border-bad px-3 py-2" data-progress-not-stored>
      {progress.notStored} {isHomework && assignment.saveBeforeClosing}
    </p>
  );
}
