import { Download } from "lucide-react";
import type { ReactNode } from "react";
import { homeworkOf } from "../../../../shared/contracts/slides";
import { slideMessages } from "../../../i18n/slide";
import { useAttempt } from "../../core/actions/use-attempt";
import { Button } from "../../core/components/button";
import { homeworkQuery } from "../../core/navigation/homework-link";
import { useSlide } from "../../core/session/slide";

async function saveHomework(): Promise<void> {
  const address = homeworkQuery(homeworkOf(useSlide.getState().slide), document.documentElement.lang);
  const { downloadOneFile } = await import("../../core/persistence/one-file");
  await downloadOneFile({ address }, slideMessages().homework.fileName);
}

/** Saves Kubarium as one file that opens with the slide's homework, if it has any. */
export function HomeworkFileButton({ isInBar = false }: { readonly isInBar?: boolean }): ReactNode {
  const { save } = slideMessages().homework;
  const hasHomework = useSlide(({ slide }) => homeworkOf(slide).length > 0);
  // Above a picture, the bar shares its row with the views.
  const isIcon = useSlide(({ slide }) => isInBar && !slide?.body);
  const saving = useAttempt(save, saveHomework);
  return (
    hasHomework && (
      <Button
        icon={isIcon}
        tone={isInBar ? "normal" : "primary"}
        label={save}
        data-action="save-slide-homework"
        {...saving}
      >
        <Download size="1em" className="flex-none" aria-hidden />
        {!isIcon && <span className={isInBar ? "max-xl:hidden" : undefined}>{save}</span>}
      </Button>
    )
  );
}
