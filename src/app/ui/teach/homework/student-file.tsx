import { Download } from "lucide-react";
import type { ReactNode } from "react";
import type { OneFileContent } from "../../../../shared/contracts/one-file";
import { useAttempt } from "../../core/actions/use-attempt";
import { Button } from "../../core/components/button";

export interface FileSaving {
  /** Downloads Kubarium as one file that opens with this content. */
  readonly saveFile: (content: OneFileContent, name: string) => Promise<void>;
}

interface Props {
  readonly label: string;
  readonly hint: string;
  readonly save: () => Promise<void>;
}

export function StudentFile({ label, hint, save }: Props): ReactNode {
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
      <Button
        tone="primary"
        className="max-w-full"
        data-action="save-homework-file"
        {...useAttempt(label, save)}
      >
        <Download size="1em" className="flex-none" aria-hidden />
        <span className="truncate">{label}</span>
      </Button>
      <p className="flex-[1_1_16em] text-mut">{hint}</p>
    </div>
  );
}
