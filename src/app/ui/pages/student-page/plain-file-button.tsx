import { Download } from "lucide-react";
import type { ReactNode } from "react";
import { useAttempt } from "../../core/actions/use-attempt";
import { Button } from "../../core/components/button";
import { classroomMessages } from "../../teach/classroom/messages";

const save = async (): Promise<void> => (await import("../../core/persistence/one-file")).downloadOneFile({});

/** Saves `kubarium.html`, since the class's server is gone afterwards. A phone's bar has no room for it. */
export function PlainFileButton(): ReactNode {
  const { saveFile, saveFileHint } = classroomMessages();
  return (
    <Button
      className="max-sm:hidden"
      title={saveFileHint}
      data-action="save-kubarium"
      {...useAttempt(saveFile, save)}
    >
      <Download size="1em" className="flex-none" aria-hidden />
      <span className="max-xl:sr-only">{saveFile}</span>
    </Button>
  );
}
