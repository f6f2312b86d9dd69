import { FileCode } from "lucide-react";
import type { ReactNode } from "react";
import { slideFileMessages } from "../../../i18n/slide-files";
import { useAttempt } from "../actions/use-attempt";
import { Button } from "../components/button";
import { useSlide } from "../session/slide";

/** A slide's **Open in Files**. A narrow bar shows only its icon. */
export function SlideFilesButton({ open }: { readonly open: () => Promise<void> }): ReactNode {
  const words = slideFileMessages();
  const hasPicture = useSlide(({ slide }) => slide !== null && !slide.body);
  const opening = useAttempt(words.open, open);
  return (
    hasPicture && (
      <Button title={words.openHint} data-action="open-slide-files" {...opening}>
        <FileCode size="1em" className="flex-none" aria-hidden />
        <span className="max-sm:sr-only max-xl:in-data-slide-controls:sr-only">{words.open}</span>
      </Button>
    )
  );
}
