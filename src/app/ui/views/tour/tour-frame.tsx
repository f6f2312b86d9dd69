/** The frame of a tour. It takes the places of the view bar and the caption. */
import { clsx } from "clsx";
import type { ComponentProps, ReactNode } from "react";
import { InsideCaptionBar } from "../inside/caption-bar";
import { trackAt } from "../../core/playback/tracks";
import { leaveInside } from "../../core/navigation/inside";

const FRAME = clsx(
  "tour contents text-reading xl:text-projected leading-tight in-data-edits-deck:text-md",
  "present:text-projected stacked:text-md",
  "buttons:h-[1.8em] buttons:flex-none buttons:rounded-em-md buttons:border-transparent",
  "buttons:bg-card2 buttons:px-[0.5em] buttons:text-ink",
  "stacked:buttons:h-10 stacked:buttons:min-w-10 stacked:buttons:text-md",
);

const CAPTION = clsx(
  "z-note col-span-full row-[caption] flex min-h-(--caption-height) items-center gap-[0.4em] bg-bg px-4",
  "*:first:@container *:first:flex-1 [&_p]:line-clamp-2 [&_p]:leading-[1.2] [&_p]:wrap-anywhere",
  "[&_.message]:text-largest [&_.message>span]:block [&_.message>span]:text-by-length",
  "[&_.message]:font-semibold [&_.more]:text-smaller [&_.more]:text-mut",
  "[&_em]:text-gold [&_em]:not-italic in-[[data-tour=failed]:not([data-outdated])]:[&_em]:text-bad",
  "buttons:w-[1.8em] *:last:enabled:bg-ink! *:last:enabled:text-bg!",
  "stacked:min-h-[min(7.5em,14vh)] stacked:px-2.5 stacked:py-1",
  "stacked:[&_.message]:text-larger stacked:[&_.message>span]:text-[1em] stacked:[&_p]:line-clamp-4",
  "phone:relative phone:pb-6 phone:[&>span]:absolute phone:[&>span]:bottom-0 phone:[&>span]:text-xl",
);

/** A card's colors, and its place beside a phone's map in landscape. */
export const CARD = clsx(
  "tour-card z-note rounded-em-md border-2 border-gold bg-acting [--card2:var(--card)]",
  "data-[state=failed]:[--acting:color-mix(in_srgb,var(--bad-text)_12%,var(--card))]",
  "data-[state=failed]:[--gold:var(--bad-text)]",
  "stacked:static stacked:mx-2 stacked:mt-1 stacked:w-auto stacked:max-w-none",
  "stacked:shadow-none stacked:[grid-area:below]",
  "stacked:low:absolute stacked:low:top-0! stacked:low:left-0!",
  "stacked:low:w-[calc(max(270px,37%)-16px)] stacked:low:text-sm",
  "stacked:low:[grid-area:view]",
);

export function TourFrame({
  caption,
  canGoBack,
  canGoOn,
  children,
  ...hooks
}: ComponentProps<typeof InsideCaptionBar>): ReactNode {
  return (
    <div className={FRAME} {...hooks}>
      {children}
      <InsideCaptionBar caption={caption} canGoBack={canGoBack} canGoOn={canGoOn} className={CAPTION} />
    </div>
  );
}

/** A tour closes after its last step. Past either end, a deck shows another moment. */
export function onTourEnd(by: 1 | -1): boolean {
  if (by > 0) leaveInside();
  return !trackAt("deck");
}
