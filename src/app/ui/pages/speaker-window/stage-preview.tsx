/** Stage preview, rendered at full window size and scaled down so that it matches the projector. */
import type { ReactNode } from "react";
import { WindowSizeOverride, useWindowSize } from "../../core/hooks/use-media";
import { useSize } from "../../core/hooks/use-size";
import { consoleMessages } from "./messages";

/** Narrower windows use a different stage layout. */
const MIN_WIDTH = 1200;
const MIN_ASPECT_RATIO = 1.6;

/** Shows a loading message if there are no children. */
export function StagePreview({ children }: { readonly children?: ReactNode }): ReactNode {
  const [shown = { w: 0, h: 0 }, frame] = useSize();
  const [windowWidth = 0, windowHeight = 0] = useWindowSize();
  const width = Math.max(MIN_WIDTH, windowWidth);
  const ratio = Math.max(MIN_ASPECT_RATIO, windowWidth / windowHeight);
  const scale = shown.w / width;
  const height = shown.h / scale;
  return (
    <figure
      ref={frame}
      // It shrinks to make space for the cards below, and the stage adapts to the new height.
      className="relative min-h-[14em] overflow-hidden rounded-md border border-line [&_[class*=attribution]]:hidden "
      aria-label={consoleMessages().picture}
      style={{ aspectRatio: ratio }}
    >
      {children === undefined && (
        <p
          role="status"
          className="absolute inset-0 m-auto grid max-w-[26em] place-content-center text-center text-balance text-mut"
        >
          {consoleMessages().coming}
        </p>
      )}
      {children !== undefined && scale > 0 && (
        <WindowSizeOverride value={[width, height]}>
          <div
            inert
            className="absolute top-0 left-0 origin-top-left"
            style={{ width, height, transform: `scale(${scale})` }}
          >
            {children}
          </div>
        </WindowSizeOverride>
      )}
    </figure>
  );
}
