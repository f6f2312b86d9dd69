/** Draws one of the app's views as a picture: scaled to fit, and without controls. */
import { useMemo, type CSSProperties, type ReactNode } from "react";
import { useShallow } from "zustand/shallow";
import { figureMessages } from "../../../i18n/figure";
import { CurrentView } from "../../views/current-view/current-view";
import { LazyBoundary } from "../../core/components/lazy-boundary";
import { Loading } from "../../core/components/loading";
import { styleVars } from "../../core/components/style-vars";
import { WindowSizeOverride } from "../../core/hooks/use-media";
import { useSize } from "../../core/hooks/use-size";
import { FigurePictureContext, type FigurePicture } from "../../views/shared/figure-picture";
import { useNavigation } from "../../core/navigation/navigation";
import { drawnViewOf } from "../../core/navigation/layers";
import { stopOnMissingPart } from "./lifecycle";
import { fitView, type Fit } from "./scale";
import "../../views/current-view/diagram.css";

const styleOf = ({ font, width, height, scale }: Fit): CSSProperties => ({
  width,
  height,
  scale,
  ...styleVars({ "--em": `${font}px` }),
});

export function Picture({ captionSlot }: FigurePicture): ReactNode {
  const [size, observe] = useSize();
  const view = useNavigation(useShallow(drawnViewOf));
  const context = useMemo(() => ({ captionSlot }), [captionSlot]);
  const fit = size && size.w > 0 && size.h > 0 ? fitView(view.name, size) : undefined;
  return (
    <div ref={observe} className="figure-picture" role="img" aria-label={figureMessages().picture}>
      {fit && (
        // `inert` leaves the wheel, touches and the focus to the parent page.
        <div inert translate="no" className="stage-grid" style={styleOf(fit)}>
          <FigurePictureContext value={context}>
            {/* The map limits its zoom by the window's width, but here it should fill the picture. */}
            <WindowSizeOverride value={[2 * fit.width, fit.height]}>
              <LazyBoundary failed={stopOnMissingPart} fallback={<Loading />}>
                <CurrentView view={view} small={fit.isCompact === true} isBare />
              </LazyBoundary>
            </WindowSizeOverride>
          </FigurePictureContext>
        </div>
      )}
    </div>
  );
}
