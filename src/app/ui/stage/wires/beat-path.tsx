/** Draws the hops of the current beat or explanation. */
import { useStore } from "@xyflow/react";
import { useMemo } from "react";
import type { ReactNode, RefObject } from "react";
import { firstPart } from "../../../../shared/text/path";
import { lazyExtra } from "../../components/lazy-extra";
import { useUi, type Highlighted } from "../../store/ui-store";
import { comparedText, wantHaveText } from "../../../i18n/views";
import { bottom, right } from "../layout/geometry";
import type { StageGeometry } from "./routes";
import { useApplyHighlight, useHighlight } from "../selection/use-highlight";
import { RADIUS, causalPathOf } from "./causal-path";

const RequestLegs = lazyExtra(async () => (await import("./request-legs")).RequestLegs);

/** Controllers whose comparison is not a count. */
const NO_COUNT: ReadonlySet<string> = new Set(["taint-eviction-controller-pods"]);

/** Shows the deciding controller's want/have comparison below its machine. */
function Comparison({
  layout,
  beat,
}: {
  readonly layout: StageGeometry;
  readonly beat: Highlighted;
}): ReactNode {
  const { compared, path = [] } = beat;
  const card = layout.hosts.get(firstPart(path[0] ?? ""));
  if (!compared || NO_COUNT.has(compared.by) || !card) return null;
  const end = Math.max(right(card), layout.rows.masters.x + 260);
  return (
    <p
      className="compared"
      data-inside={false}
      style={{ left: end, top: bottom(card) - 3, maxWidth: end - layout.rows.masters.x }}
      aria-hidden
    >
      {layout.detail === "figures" ? comparedText(compared) : wantHaveText(compared)}
    </p>
  );
}

export function BeatPath(props: {
  readonly layout: StageGeometry;
  readonly stage: RefObject<HTMLElement | null>;
}): ReactNode {
  const { layout, stage } = props;
  const lit = useHighlight();
  useApplyHighlight(
    stage,
    lit,
    useStore((state) => state.nodes),
  );
  const way = useMemo(() => lit && causalPathOf(layout, lit), [layout, lit]);
  const request = useUi((state) => state.explained?.request);
  if (request) return <RequestLegs layout={layout} path={request} />;
  const [beat] = lit?.captions ?? [];
  if (!way || !beat || way.hops.length === 0) return null;
  const stop = lit?.first === undefined && beat.key === "refused" ? way.hops.at(-1) : undefined;
  return (
    <>
      <Comparison layout={layout} beat={beat} />
      <svg className="beat-path" aria-hidden>
        {way.paths.map((path) => (
          <path key={path} d={path} />
        ))}
        {way.hops.map((hop) => (
          <g
            key={`${hop.x} ${hop.y}`}
            transform={`translate(${hop.x} ${hop.y})`}
            data-refused={hop === stop || undefined}
          >
            <circle r={hop === stop ? RADIUS + 4 : RADIUS} />
            {hop === stop ? (
              <rect x={-9} y={-2.5} width={18} height={5} />
            ) : (
              <text y={5.5}>{hop.number}</text>
            )}
          </g>
        ))}
      </svg>
    </>
  );
}
