/** Shows the current station's caption in place of the story caption, with step buttons. */
import { clsx } from "clsx";
import { useStore } from "zustand";
import { use, type ReactNode } from "react";
import { createPortal } from "react-dom";
import { Button } from "../../core/components/button";
import { insideMessages } from "../../../i18n/inside";
import { withShortNames } from "../../../i18n/short-names";
import { withUnbrokenUnits } from "../../../i18n/units";
import type { CaptionText } from "../../../i18n/captions";
import { useCluster } from "../../core/scene/cluster-store";
import { FigurePictureContext } from "../shared/figure-picture";
import { step, trackStore } from "../../core/playback/tracks";
import { StepDots } from "../../core/components/step-dots";
import { CaptionLines } from "../../core/components/caption-lines";

interface InsideCaptionBarProps {
  readonly caption: CaptionText;
  readonly canGoBack: boolean;
  readonly canGoOn: boolean;
  /** Additional buttons. */
  readonly children?: ReactNode;
  readonly className?: string;
}

export function InsideCaptionBar({
  caption,
  canGoBack,
  canGoOn,
  children,
  className,
}: InsideCaptionBarProps): ReactNode {
  const short = withShortNames(useCluster((state) => state.config));
  const shown = (part: string): string => withUnbrokenUnits(short(part));
  const [sentence, subject, more] = [shown(caption.sentence), shown(caption.subject), shown(caption.more)];
  const { frame } = insideMessages();
  const lines = (
    <div aria-live="polite" aria-atomic data-inside-caption>
      <CaptionLines subject={subject} sentence={sentence} more={more} />
    </div>
  );
  const tour = useStore(trackStore, (tracks) => tracks["tour"])?.();
  const figure = use(FigurePictureContext);
  if (figure) return figure.captionSlot && createPortal(lines, figure.captionSlot);
  return (
    <div className={clsx("band", className)}>
      {lines}
      {tour && <StepDots {...tour} count={tour.steps.length} className="h-6 text-largest" />}
      {children}
      <Button icon label={frame.previous} disabled={!canGoBack} onClick={() => step(-1)}>
        ‹
      </Button>
      <Button icon label={frame.next} disabled={!canGoOn} onClick={() => step(1)}>
        ›
      </Button>
    </div>
  );
}
