/** Fills the top and bottom bars, and decides where the views' tabs go. */
import type { ReactNode } from "react";
import { lazyComponent } from "../../core/components/lazy-component";
import { useMedia } from "../../core/hooks/use-media";
import { part } from "../../core/lazy-parts/lazy-parts";
import { useViewName } from "../../core/navigation/navigation";
import { embedded, useUi } from "../../core/settings/ui-store";
import { Health } from "../../views/status/health";
import { useClasses } from "../../core/session/classes";
import { TransportBar } from "../../panels/timeline/transport-bar";
import { ConnectMark } from "../menus/connect-mark";
import { PresenterMenu, TopBar } from "../menus/top-bar";
import { FitButton, ViewBar, ViewMenu, ViewSwitch } from "./view-bar";
import { ExportButton } from "./export-button";

/** The stage starts leading the class once this module has loaded. */
const ClassButtons = lazyComponent(async () => {
  const { beginLeading, ClassButtons } = await import("../../teach/classroom/class-buttons");
  beginLeading();
  return ClassButtons;
});

/** The top bar has no room for the views, so their tabs get a row. */
const UPRIGHT_PHONE = "(width < 640px)";

interface BarsInput {
  /** The student page's own top bar, and its button beside the clock. */
  readonly top: ((middle: ReactNode) => ReactNode) | undefined;
  readonly aside: ReactNode;
  readonly small: boolean;
  readonly enlarged: boolean;
  readonly showsDiagram: boolean;
}

type Bars = Readonly<Record<"top" | "tabRow" | "bottom", ReactNode>>;

export function useBars({ top, aside, small, enlarged, showsDiagram }: BarsInput): Bars {
  const present = useUi((state) => state.present);
  const isList = useViewName() === "list" || enlarged;
  const isUpright = useMedia(UPRIGHT_PHONE);
  const watched = useClasses(({ offer, console }) => offer !== null || console);
  const hasTopBar = !present && !embedded;
  const hasPresenterMenu = present && !small && !embedded && top === undefined;
  const hasShareMenu = hasPresenterMenu || (hasTopBar && top === undefined);
  const hasTabRow = small && (isUpright || !hasTopBar || top !== undefined);
  const hasViewMenu = !small && !hasTopBar;
  // A diagram shows the status itself, and so does a phone's map.
  const middle = showsDiagram
    ? !hasTabRow && <ViewSwitch small={small} withExport={!hasShareMenu} />
    : (!small || isList) && <Health />;
  return {
    top: hasTopBar && (top?.(middle) ?? <TopBar forcedList={enlarged} small={small} middle={middle} />),
    tabRow: showsDiagram && hasTabRow && <ViewBar withExport={!hasShareMenu} />,
    bottom: (
      <TransportBar>
        {(present || small) && !embedded && <ConnectMark />}
        {aside ?? (watched && !embedded && part(<ClassButtons />))}
        {!small && <FitButton />}
        {hasViewMenu && <ViewMenu />}
        {hasViewMenu && showsDiagram && !hasShareMenu && <ExportButton />}
        {hasPresenterMenu && <PresenterMenu forcedList={enlarged} />}
      </TransportBar>
    ),
  };
}
