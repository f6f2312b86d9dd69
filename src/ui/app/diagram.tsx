/** Shows the Objects or Sequence view instead of the machines, with the same caption and actions. */
import { lazy, useEffect } from "react";
import type { ReactNode } from "react";
import { pathOfView } from "../../shared/views";
import { Part } from "../components/part";
import { text } from "../i18n/text";
import { entityHandlers } from "../stage/entity";
import { usePointed } from "../stage/use-pointed";
import { setQueryPart } from "../store/address";
import { useUi } from "../store/ui-store";
import { useViewState } from "../store/view";
import { Caption } from "../story/caption";
import { Offers } from "../story/offers";
import { partMissing } from "./part-missing";
import "./diagram.css";

const Objects = lazy(() => import("../stage/objects/objects").then((m) => ({ default: m.Objects })));
const Sequence = lazy(() => import("../sequence/sequence").then((m) => ({ default: m.Sequence })));

export function Diagram({ small }: { readonly small: boolean }): ReactNode {
  usePointed();
  const view = useViewState((state) => state.view);
  const inspecting = useUi((state) => state.inspecting);
  const captioned = useUi(({ present, dock }) => !small && (present || dock === null));
  // A sequence's root is specific to one run, so only shared links include it.
  const path = useViewState((state) => pathOfView({ ...state, root: null }));
  useEffect(() => setQueryPart("view", path), [path]);
  useEffect(() => () => setQueryPart("view", null), []);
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
        <Part failed={partMissing}>{view === "objects" ? <Objects /> : <Sequence />}</Part>
      </div>
      {captioned && <Caption />}
      {(captioned || small) && <Offers />}
    </section>
  );
}
