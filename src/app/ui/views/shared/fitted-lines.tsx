import type { ReactNode } from "react";
import type { CaptionText } from "../../../i18n/captions";
import { useFittedText } from "../../core/hooks/use-fitted-text";

interface Props {
  readonly caption: Pick<CaptionText, "sentence" | "more">;
  readonly children: ReactNode;
}

/** Holds a caption's sentence and detail. Where the height is fixed, they shrink until both are whole. */
export function FittedLines({ caption, children }: Props): ReactNode {
  const box = useFittedText(caption.sentence + caption.more);
  return (
    <div ref={box} className="caption-lines">
      {children}
    </div>
  );
}
