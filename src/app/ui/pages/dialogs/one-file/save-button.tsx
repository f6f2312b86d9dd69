import { Download } from "lucide-react";
import { useState, type ReactNode } from "react";
import { persistenceMessages } from "../../../../i18n/persistence";
import { Button } from "../../../core/components/button";
import { fileName } from "../../../core/components/download";
import type { OneFileContent } from "../../../../../shared/contracts/one-file";
import { downloadOneFile } from "../../../core/persistence/one-file";

interface SaveButtonProps {
  /** Becomes part of the file's name. */
  readonly title: string;
  readonly getContent: () => OneFileContent;
}

const MAX_TITLE_LENGTH = 60;

export function SaveButton({ title, getContent }: SaveButtonProps): ReactNode {
  const words = persistenceMessages().oneFile;
  const [state, setState] = useState<{ isSaving?: true; savedAs?: string; error?: string }>({});
  const save = async (): Promise<void> => {
    if (state.isSaving) return;
    setState({ isSaving: true });
    const name = fileName(`kubarium ${title.slice(0, MAX_TITLE_LENGTH)}`, "html");
    try {
      await downloadOneFile(getContent(), name);
      setState({ savedAs: name });
    } catch (error) {
      setState({ error: error instanceof Error ? error.message : String(error) });
    }
  };
  return (
    <div className="flex flex-wrap items-center gap-3">
      <Button tone="primary" aria-disabled={state.isSaving} onClick={() => void save()}>
        <Download size={14} aria-hidden /> {words.save}
      </Button>
      <p role="status" className="text-mut wrap-anywhere">
        {state.isSaving ? words.saving : state.savedAs && words.saved(state.savedAs)}
      </p>
      {state.error !== undefined && (
        <p role="alert" className="w-full font-semibold text-bad">
          {state.error}
        </p>
      )}
    </div>
  );
}
