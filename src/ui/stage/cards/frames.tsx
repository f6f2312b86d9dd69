/** The named frames behind the machines: the control plane, the workers, and their zones. */
import type { ReactNode } from "react";
import { PartSign } from "../../components/glyphs";
import { text } from "../../../i18n/text";
import { symbolMark } from "../../store/entity-mark";
import { styleOf } from "../layout/geometry";
import type { StageLayout } from "../layout/layout";
import { processDisplayName } from "./process-attributes";

export function Frames({ layout }: { readonly layout: StageLayout }): ReactNode {
  return (
    <>
      {(["masters", "workers"] as const).map((row) => {
        const frame = layout.frames[row];
        const plan = layout.plans.get(layout[row][0] ?? "");
        const signs = plan?.form === "signs" ? [...plan.parts.keys()] : [];
        return (
          frame && (
            <div key={row} className="frame" data-frame={row} style={styleOf(frame)}>
              <p>
                <button type="button" data-entity={symbolMark("frame", row)}>
                  <b>{row === "masters" ? text.stage.controlPlane : text.stage.workers}</b>
                </button>
                {signs.map((part) => (
                  <span key={part}>
                    <PartSign part={part} /> {processDisplayName(part)}
                  </span>
                ))}
              </p>
            </div>
          )
        );
      })}
      {[...layout.zones].map(([zone, frame]) => (
        <div key={zone} className="zone" data-zone={zone} style={styleOf(frame)}>
          <button type="button" data-entity={symbolMark("zone", zone)}>
            {text.stage.zone(zone)}
          </button>
        </div>
      ))}
    </>
  );
}
