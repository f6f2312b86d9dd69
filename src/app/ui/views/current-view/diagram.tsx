/** The frame of a diagram other than Machines, with the same caption and actions. */
import type { ReactNode } from "react";
import type { ViewName } from "../../../../shared/contracts/views";
import { text } from "../../../i18n/text";
import { entityHandlers } from "../selection/entity";
import { useHoverHighlight } from "../selection/use-pointed";
import { useIsOpen } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";
import { Caption } from "../caption/caption";
import { Offers } from "../caption/offers";
import { area } from "../../core/lazy-parts/lazy-parts";
import "./diagram.css";

interface DiagramProps {
  readonly name: ViewName;
  readonly small: boolean;
  readonly status: ReactNode;
  readonly children: ReactNode;
}

export function Diagram({ name, small, status, children }: DiagramProps): ReactNode {
  useHoverHighlight();
  const docked = useIsOpen("dock");
  const captioned = (useUi((state) => state.present) || !docked) && !small;
  return (
    <section
      id="stage"
      className={small ? "stage diagram phone-stage" : "stage diagram"}
      aria-label={text.stage.label}
      tabIndex={-1}
      data-view={name}
      {...entityHandlers}
    >
      {small && (
        <div className="caption-area">
          <Caption />
        </div>
      )}
      {status}
      {/* Sequence has a caption of its own, and marks only its chart. */}
      <div className="diagram-body" translate={name === "sequence" ? undefined : "no"}>
        {area(children)}
      </div>
      {captioned && <Caption />}
      {(captioned || small) && <Offers />}
    </section>
  );
}
