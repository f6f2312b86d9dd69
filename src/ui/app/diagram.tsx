/** Shows the Objects or Sequence view instead of the machines, with the same caption and actions. */
import { lazy, useEffect } from "react";
import type { ReactNode } from "react";
import { Loading } from "../components/loading";
import { pathOfView } from "../../shared/contracts/views";
import { LazyBoundary } from "../components/lazy-boundary";
import { text } from "../../i18n/text";
import { entityHandlers } from "../stage/selection/entity";
import { useHoverHighlight } from "../stage/selection/use-pointed";
import { setQueryParam } from "../store/address";
import { useUi } from "../store/ui-store";
import { useViewState } from "../store/view";
import { Caption } from "../story/caption";
import { Offers } from "../story/offers";
import { onPartError } from "./part-error";
import "./diagram.css";

const Objects = lazy(() => import("../stage/objects/objects").then((m) => ({ default: m.Objects })));
const Sequence = lazy(() => import("../sequence/sequence").then((m) => ({ default: m.Sequence })));

export function Diagram({ small }: { readonly small: boolean }): ReactNode {
  useHoverHighlight();
  const view = useViewState((state) => state.view);
  const inspecting = useUi((state) => state.inspecting);
  const captioned = useUi(({ present, dock }) => !small && (present || dock === null));
  // A sequence's root is specific to one run, so only shared links include it.
  const path = useViewState((state) => pathOfView({ ...state, root: null }));
  useEffect(() => setQueryParam("view", path), [path]);
  useEffect(() => () => setQueryParam("view", null), []);
  return (
    <section
      id="stage"
      className={small ? "stage diagram pocket" : "stage diagram"}
      aria-label={text.stage.label}
      tabIndex={-1}
      data-view={view}
      data-inspecting={inspecting}
      {...entityHandlers}
    >
      {small && (
        <div className="told">
          <Caption />
        </div>
      )}
      <div className="diagram-body">
        <LazyBoundary failed={onPartError} fallback={<Loading />}>
          {view === "objects" ? <Objects /> : <Sequence />}
        </LazyBoundary>
      </div>
      {captioned && <Caption />}
      {(captioned || small) && <Offers />}
    </section>
  );
}
