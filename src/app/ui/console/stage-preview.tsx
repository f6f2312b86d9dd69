/** Stage preview, rendered at full window size and scaled down so that it matches the projector. */
import { useEffect, useRef, useState } from "react";
import type { ReactNode } from "react";
import { WindowSizeOverride, useWindowSize } from "../hooks/use-media";
import { consoleMessages } from "./messages";

/** Narrower windows use a different stage layout. */
const MIN_WIDTH = 1200;
const MIN_ASPECT_RATIO = 1.6;

/** Shows a loading message if there are no children. */
export function StagePreview({ children }: { readonly children?: ReactNode }): ReactNode {
  const frame = useRef<HTMLElement>(null);
  const [shown, setShown] = useState({ width: 0, height: 0 });
  const [windowWidth = 0, windowHeight = 0] = useWindowSize();
  const width = Math.max(MIN_WIDTH, windowWidth);
  const ratio = Math.max(MIN_ASPECT_RATIO, windowWidth / windowHeight);
  useEffect(() => {
    if (!frame.current) return;
    const observer = new ResizeObserver(([entry]) => entry && setShown(entry.contentRect));
    observer.observe(frame.current);
    return () => observer.disconnect();
  }, []);
  const scale = shown.width / width;
  const height = shown.height / scale;
  return (
    <figure
      ref={frame}
      className="console-preview"
      aria-label={consoleMessages().picture}
      style={{ aspectRatio: ratio }}
    >
      {children === undefined && <p role="status">{consoleMessages().coming}</p>}
      {children !== undefined && scale > 0 && (
        <WindowSizeOverride value={[width, height]}>
          <div inert style={{ width, height, transform: `scale(${scale})` }}>
            {children}
          </div>
        </WindowSizeOverride>
      )}
    </figure>
  );
}
