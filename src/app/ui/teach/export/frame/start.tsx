/** Starts the page as a capture frame: only a slide, for the page that created the frame. */
import { MotionGlobalConfig } from "framer-motion";
import { Suspense, type ReactNode } from "react";
import { useShallow } from "zustand/shallow";
import { assertDefined } from "../../../../../shared/assert";
import { initLanguage } from "../../../core/actions/language";
import { CurrentView, SlideFrame } from "../../../views/current-view/current-view";
import { Loading } from "../../../core/components/loading";
import { Tour } from "../../../views/tour/tour";
import { toggleCapacity } from "../../../core/settings/capacity";
import { useCluster } from "../../../core/scene/cluster-store";
import { useIsOpen, useNavigation } from "../../../core/navigation/navigation";
import { drawnViewOf } from "../../../core/navigation/layers";
import { startDefaultSession } from "../../../core/session/session-startup";
import { render } from "./renderer";
import "./frame.css";

function CapturePage(): ReactNode {
  const view = useNavigation(useShallow(drawnViewOf));
  const isTouring = useIsOpen("tour");
  // A view keeps its last result until the next arrives, which must not be another session's.
  const session = useCluster((state) => (state.status === "running" ? state.session : undefined));
  return (
    <div
      className="capture flex h-full flex-col"
      data-slide
      data-present
      data-touring={(isTouring && view.name !== "inside") || undefined}
    >
      <SlideFrame />
      <div className="work">
        <main className="stage-grid flex-1">
          <Suspense key={session} fallback={<Loading />}>
            {session !== undefined && <CurrentView view={view} small={false} hasSidePanel={false} />}
            {session !== undefined && isTouring && <Tour />}
          </Suspense>
        </main>
      </div>
    </div>
  );
}

export async function startCapture(): Promise<void> {
  MotionGlobalConfig.skipAnimations = true;
  // Views must not take the focus from the page.
  document.body.inert = true;
  // An export has the language that was chosen for it, whatever the browser translates.
  document.documentElement.translate = false;
  document.documentElement.removeAttribute("data-system-fonts");
  if (new URLSearchParams(location.search).has("capacity")) toggleCapacity();
  const started = startDefaultSession(undefined);
  const [{ createRoot }] = await Promise.all([import("react-dom/client"), initLanguage()]);
  // A view that fails, such as one whose code cannot be loaded, ends the export.
  const failed = new Promise<never>((_, onUncaughtError) => {
    const root = assertDefined(document.getElementById("root"), "index.html has no #root");
    createRoot(root, { onUncaughtError }).render(<CapturePage />);
  });
  window.kubariumRenderer = (job, onSlide) =>
    Promise.race([failed, started.then(() => render(job, onSlide))]);
}
