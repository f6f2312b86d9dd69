/** Markers on cut or degraded wires. Clicking one heals the link. */
import { useMemo } from "react";
import type { ReactNode } from "react";
import { Scissors, Turtle } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { text } from "../../../../i18n/text";
import type { LinkView } from "../../../../worker/protocol/protocol";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import type { StageLayout } from "../layout/layout";
import { entityMark } from "../../selection/entity";
import { Arrow } from "../../shared/kit/arrow";
import type { CutMark } from "./cut-marks";
import { cutMarks } from "./cut-marks";
import { heal } from "./cuts";

/** Describes a link's delay and loss. */
function degradationText({ delay, lossPpm }: LinkView): string {
  const delayed = delay > 0 ? [text.stage.delay(delay / 1000)] : [];
  const lost = lossPpm > 0 ? [text.stage.lost(lossPpm / 10_000)] : [];
  return [...delayed, ...lost].join(", ");
}

function Cut({ mark }: { readonly mark: CutMark }): ReactNode {
  const { a, b, x, y, path, bad } = mark;
  const label = [mark.label, bad ? degradationText(bad) : ""].filter(Boolean).join(" ");
  const words = bad ? text.stage.badLink : text.stage.cutLink;
  const title = words(a, b === "*" ? text.inspector.everyone : b);
  const Sign = bad ? Turtle : Scissors;
  return (
    <g className={bad ? "cut bad" : "cut"}>
      {path && <Arrow points={[]} path={path} meaning="idle" state="failed" end="none" />}
      <g transform={`translate(${x} ${y})`}>
        <circle r="11" />
        <Sign x={-7} y={-7} size={14} aria-hidden />
        <text x="16" y="4" className="cut-label">
          {label}
        </text>
      </g>
      <foreignObject x={x - 13} y={y - 13} width={26} height={26}>
        <button
          type="button"
          className="block h-full w-full cursor-pointer rounded-full"
          style={{ pointerEvents: "all" }}
          data-entity={entityMark("link", `${a}|${b}`)}
          data-cut={`${a} ${b}`}
          title={title}
          aria-label={title}
          onClick={() => heal(a, b)}
        />
      </foreignObject>
    </g>
  );
}

export function CutSigns({ layout }: { readonly layout: StageLayout }): ReactNode {
  const links = useCluster(
    useShallow((state) => listsOf(state).links.flatMap((id) => sceneOf(state)?.links[id] ?? [])),
  );
  const masters = useCluster((state) => listsOf(state).masters);
  const workers = useCluster((state) => listsOf(state).workers);
  const marks = useMemo(
    () => cutMarks(layout, links, ["load-balancer", ...masters, ...workers]),
    [layout, links, masters, workers],
  );
  return (
    <svg className="cuts">
      {marks.map((mark) => (
        <Cut key={mark.id} mark={mark} />
      ))}
    </svg>
  );
}
