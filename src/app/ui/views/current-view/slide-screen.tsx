/** The displayed step without the app around it: for the speaker, a following device, a figure and the export. */
import { useLayoutEffect, useMemo, type ComponentType, type ReactNode, type SyntheticEvent } from "react";
import { useShallow } from "zustand/shallow";
import { slideMessages } from "../../../i18n/slide";
import { Loading } from "../../core/components/loading";
import { preloadable } from "../../core/components/preloadable";
import { styleVars } from "../../core/components/style-vars";
import { WindowSizeOverride } from "../../core/hooks/use-media";
import { useSize } from "../../core/hooks/use-size";
import { drawnViewOf, type DrawnView } from "../../core/navigation/layers";
import { useIsOpen, useNavigation } from "../../core/navigation/navigation";
import { useCluster } from "../../core/scene/cluster-store";
import { useSlide } from "../../core/session/slide";
import { useShowsAddresses } from "../../core/settings/map-details";
import { resumePresenting, stopPresenting, useUi } from "../../core/settings/ui-store";
import { Placement } from "../machines/placement/lazy-placement";
import { useShowsPlacement } from "../machines/placement/use-shows-placement";
import { bareLayout, pictureZoom, PROJECTOR, screenLayout } from "../slide/screen-layout";
import { SlideCode } from "../slide/slide-code";
import { SlideFrame, type SlideFrameProps } from "../slide/slide-frame";
import type { ViewProps } from "./machines-view";
import { SlideBody } from "./slide-parts";
import { TrackedSuspense } from "../../core/components/pending-parts";
import "../slide/screen.css";

const Tour = preloadable<object>(() => import("../tour/tour").then((m) => m.Tour), <Loading floating />);

/** The views' smallest text on a projector (px). */
const FONT = 16;

export interface SlideScreenProps extends Omit<SlideFrameProps, "onOverview"> {
  /** Keeps the projector's layout at any size. */
  readonly isPreview?: boolean;
  /** Lets a stacked picture scroll. Otherwise, the wheel and touches belong to the surrounding page. */
  readonly canScroll?: boolean;
  /** Replaces the picture while `isLoading` is set. */
  readonly progress?: ReactNode;
}

interface WithView {
  /** `CurrentView`, whose module loads this one. */
  readonly View: ComponentType<ViewProps & { readonly view: DrawnView }>;
}

type PictureProps = WithView &
  Pick<SlideScreenProps, "progress"> &
  Readonly<Record<"isStacked" | "isPreview" | "isLoading" | "isInert", boolean>>;

const ignore = (event: SyntheticEvent): void => event.stopPropagation();
const READ_ONLY = { onClickCapture: ignore, onDoubleClickCapture: ignore, onContextMenuCapture: ignore };

function Picture({ View, isStacked, isPreview, isLoading, isInert, progress }: PictureProps): ReactNode {
  const [size = { w: 0, h: 0 }, observe] = useSize();
  // The zoom is that of the whole row, since a code panel does not scale the projector's picture either.
  const [row = size, observeRow] = useSize();
  const view = useNavigation(useShallow(drawnViewOf));
  const isTouring = useIsOpen("tour");
  // The phone's own map always has the control plane.
  const [hasPlacement, hasAddresses] = [useShowsPlacement(), useShowsAddresses()];
  const showsPlacement = hasPlacement && isStacked && view.name === "machines";
  const isFramed = hasPlacement || hasAddresses;
  // A view keeps its last result until the next arrives, which must not be another session's.
  const session = useCluster((state) => (state.status === "running" ? state.session : undefined));
  const zoom = pictureZoom(row, isPreview);
  // A picture in a frame follows its font. Only a preview and the map are laid out larger, and then scaled.
  const scale = isPreview || (view.name === "machines" && !isFramed) ? Math.min(1, zoom) : 1;
  const unit = zoom / scale;
  const windowSize = useMemo(() => [PROJECTOR.w * unit, PROJECTOR.h * unit], [unit]);
  const style = {
    ...(scale < 1 && { width: size.w / scale, height: size.h / scale, scale }),
    ...styleVars({ "--u": `${unit}px`, "--em": `${FONT * unit}px` }),
  };
  return (
    <div ref={observeRow} className="work">
      <SlideCode isStacked={isStacked} isLoading={isLoading} />
      <div
        ref={observe}
        className="slide-picture relative flex min-w-0 flex-1"
        role={isInert ? "img" : "group"}
        aria-label={slideMessages().picture}
      >
        {session === undefined || isLoading || size.w * size.h === 0 ? (
          (isLoading && progress) || <Loading />
        ) : (
          <div className="stage-grid" style={isStacked ? undefined : style} inert={isInert} {...READ_ONLY}>
            <WindowSizeOverride value={isStacked ? null : windowSize}>
              <TrackedSuspense key={session} fallback={<Loading />}>
                {showsPlacement ? <Placement /> : <View view={view} small={isStacked} />}
                {isTouring && <Tour />}
              </TrackedSuspense>
            </WindowSizeOverride>
          </div>
        )}
      </div>
    </div>
  );
}

/** The views draw what the projector draws only in projector mode. */
function enterProjectorMode(): (() => void) | undefined {
  if (useUi.getState().present) return undefined;
  resumePresenting();
  return stopPresenting;
}

export function SlideScreen(props: SlideScreenProps & WithView): ReactNode {
  const { View, isPreview = false, canScroll = false, progress, ...options } = props;
  useLayoutEffect(enterProjectorMode, []);
  const [size, observe] = useSize();
  const { isStacked, unit } = (options.isBare ? bareLayout : screenLayout)(size ?? PROJECTOR, isPreview);
  const isInside = useIsOpen("inside");
  const isTouring = useIsOpen("tour") && !isInside;
  const hasBody = useSlide(({ slide }) => slide?.body !== undefined);
  return (
    <div
      ref={observe}
      className="slide-screen"
      style={styleVars({ "--u": `${unit}px` })}
      data-slide
      data-present
      data-small={isStacked || undefined}
      data-touring={isTouring || undefined}
      data-preview={isPreview || undefined}
      data-bare={options.isBare || undefined}
    >
      {size && <SlideFrame {...options} />}
      {size && hasBody && (
        <div className="work text-xl">
          <SlideBody isStacked={isStacked} />
        </div>
      )}
      {size && !hasBody && (
        <Picture
          View={View}
          isStacked={isStacked}
          isPreview={isPreview}
          progress={progress}
          isLoading={options.isLoading === true}
          isInert={!(isStacked && canScroll)}
        />
      )}
    </div>
  );
}
