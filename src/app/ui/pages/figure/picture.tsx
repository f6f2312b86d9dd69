/** Draws one of the app's views as a picture: scaled to fit, and without controls. */
import { useMemo, type CSSProperties, type ReactNode } from "react";
import { figureMessages } from "../../../i18n/figure";
import { text } from "../../../i18n/text";
import { DIAGRAMS } from "../app-frame/views";
import { LazyBoundary } from "../../core/components/lazy-boundary";
import { lazyComponent } from "../../core/components/lazy-component";
import { Loading } from "../../core/components/loading";
import { styleVars } from "../../core/components/style-vars";
import { WindowSizeOverride } from "../../core/hooks/use-media";
import { useSize } from "../../core/hooks/use-size";
import { FigurePictureContext, type FigurePicture } from "../../views/shared/figure-picture";
import { useLayer, useNavigation } from "../../core/navigation/navigation";
import { figureStopped } from "./figure-store";
import { fitView, type Fit } from "./scale";
import "../../views/current-view/diagram.css";

const Stage = lazyComponent(() => import("../../views/machines/stage").then((m) => m.Stage));
const Inside = lazyComponent(() => import("../../views/inside/inside").then((m) => m.Inside));
const PodInside = lazyComponent(() => import("../../views/inside/pod/pod").then((m) => m.PodInside));

const onError = (): void => figureStopped({ title: figureMessages().failed, detail: text.toast.partMissing });

const styleOf = ({ font, ...box }: Fit): CSSProperties => ({ ...box, ...styleVars({ "--em": `${font}px` }) });

function View(): ReactNode {
  const place = useLayer("inside")?.place;
  const view = useNavigation(({ diagram }) => diagram.view);
  if (place?.pod) return <PodInside target={place.pod} tools={null} />;
  if (place) return <Inside place={place} tools={null} />;
  if (view === "machines") return <Stage alone />;
  const { Component } = DIAGRAMS[view];
  return (
    <section id="stage" className="stage diagram" data-view={view}>
      <div className="diagram-body">
        <Component small={false} hasSidePanel />
      </div>
    </section>
  );
}

export function Picture({ captionSlot }: FigurePicture): ReactNode {
  const [size, observe] = useSize();
  const place = useLayer("inside")?.place;
  const view = useNavigation(({ diagram }) => (diagram.parts ? "parts" : diagram.view));
  const context = useMemo(() => ({ captionSlot }), [captionSlot]);
  const fit = size && size.w > 0 && size.h > 0 ? fitView(place ? "inside" : view, size) : undefined;
  return (
    <div ref={observe} className="figure-picture" role="img" aria-label={figureMessages().picture}>
      {fit && (
        // `inert` leaves the wheel, touches and the focus to the parent page.
        <div inert translate="no" className="stage-grid" style={styleOf(fit)}>
          <FigurePictureContext value={context}>
            {/* The map limits its zoom by the window's width, but here it should fill the picture. */}
            <WindowSizeOverride value={[2 * fit.width, fit.height]}>
              <LazyBoundary failed={onError} fallback={<Loading />}>
                <View />
              </LazyBoundary>
            </WindowSizeOverride>
          </FigurePictureContext>
        </div>
      )}
    </div>
  );
}
