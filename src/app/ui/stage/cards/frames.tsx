/** The named frames behind the machines: the control plane, the workers, and their zones. */
import type { ReactNode } from "react";
import { ComponentIcon } from "../../components/component-icon";
import { text } from "../../../i18n/text";
import { symbolMark } from "../../store/entity-mark";
import { styleOf } from "../layout/geometry";
import type { StageLayout } from "../layout/layout";
import { processDisplayName } from "./process-attributes";
import { useVoterCount } from "../../store/quorum";
import { useVisiblePods } from "../../store/pod-visibility";

export function Frames({ layout }: { readonly layout: StageLayout }): ReactNode {
  const voters = useVoterCount();
  const quorum = voters > 0 && text.masters.quorum(voters);
  const [first = ""] = layout.masters;
  const hasSigns = layout.plans.get(first)?.form === "signs";
  // System pods sit on the first master's top edge, where a long title would cover them.
  const hasPods = useVisiblePods(first).length > 0;
  const isInTitle = hasSigns || (layout.frames.masters !== undefined && !hasPods);
  return (
    <>
      {quorum && !isInTitle && (
        <p className="quorum" data-quorum style={{ top: layout.hub[1] }}>
          {quorum.replace(/([:,]) /g, "$1\n")}
        </p>
      )}
      {(["masters", "workers"] as const).map((row) => {
        const frame = layout.frames[row];
        const plan = layout.plans.get(layout[row][0] ?? "");
        const signs = plan?.form === "signs" ? [...plan.parts.keys()] : [];
        const title = row === "masters" && isInTitle ? quorum : undefined;
        return (
          frame && (
            <div key={row} className="frame" data-frame={row} style={styleOf(frame)}>
              <p data-long={(title && hasSigns) || undefined}>
                <button type="button" data-entity={symbolMark("frame", row)}>
                  <b>{row === "masters" ? text.stage.controlPlane : text.stage.workers}</b>
                </button>
                {title && !hasSigns && <span data-quorum>{title}</span>}
                {signs.map((part) => (
                  <span key={part}>
                    <ComponentIcon name={part} />{" "}
                    {title && part === "etcd" ? <span data-quorum>{title}</span> : processDisplayName(part)}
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
