import { FileCode } from "lucide-react";
import { useState, type ReactNode } from "react";
import { slideFileMessages } from "../../../i18n/slide-files";
import { attempt } from "../actions/requests";
import { Button } from "../components/button";
import { useSlide } from "../session/slide";

/** A slide's **Open in Files**. A narrow bar shows only its icon. */
export function SlideFilesButton({ open }: { readonly open: () => Promise<void> }): ReactNode {
  const words = slideFileMessages();
  const hasPicture = useSlide(({ slide }) => slide !== null && !slide.body);
  const [isBusy, setBusy] = useState(false);
  const onClick = (): void => {
    if (isBusy) return;
    setBusy(true);
    attempt(
      words.open,
      open().finally(() => setBusy(false)),
    );
  };
  return (
    hasPicture && (
      <Button title={words.openHint} data-action="open-slide-files" aria-disabled={isBusy} onClick={onClick}>
        <FileCode size="1em" className="flex-none" aria-hidden />
        <span className="max-sm:sr-only max-xl:in-data-slide-controls:sr-only">{words.open}</span>
      </Button>
    )
  );
}
