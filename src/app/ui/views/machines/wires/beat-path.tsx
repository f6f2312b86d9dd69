/** Draws the hops of the current beat or explanation. */
import { useStore } from "@xyflow/react";
import { useMemo } from "react";
import type { ReactNode, RefObject } from "react";
import { firstPart } from "../../../../../shared/text/path";
import { ComponentIcon } from "../../../core/components/component-icon";
import { optionalPart } from "../../../core/components/preloadable";
import { listsOf, useCluster } from "../../../core/scene/cluster-store";
import { useUi, type Highlighted } from "../../../core/settings/ui-store";
import { comparedText, wantHaveText } from "../../../../i18n/views";
import { Arrow, ArrowLabel, Arrows } from "../../shared/kit/arrow";
import { centreY, right } from "../../shared/kit/geometry";
import type { StageGeometry } from "./routes";
import { useApplyHighlight, useHighlight } from "../../selection/use-highlight";
import { causalPathOf } from "./causal-path";
import { discRadius } from "./discs";
import { textScaleOf, textSizeOf } from "../layout/card-plans";

/** The map works without the path if its code cannot be loaded. */
const RequestLegs = optionalPart(async () => (await import("./request-legs")).RequestLegs);

/** Controllers whose comparison is not a count. */
const NO_COUNT: ReadonlySet<string> = new Set(["taint-eviction-controller-pods"]);

/** The comparison's minimum widths: in small text, with its icon, and with its action; and its margin. */
const COMPARISON = { width: 140, iconWidth: 190, sentenceWidth: 400, gap: 6 };

/** Shows the deciding controller's comparison beside the load balancer: on its left while pods wait on its right. */
function Comparison({
  layout,
  beat,
}: {
  readonly layout: StageGeometry;
  readonly beat: Highlighted;
}): ReactNode {
  const { compared, path = [] } = beat;
  const card = layout.hosts.get(firstPart(path[0] ?? ""));
  const balancer = layout.hosts.get("load-balancer");
  const hasWaiting = useCluster((state) => (listsOf(state).podsOf[""]?.length ?? 0) > 0);
  const [workstation, cloud] = [layout.hosts.get("workstation"), layout.hosts.get("cloud")];
  if (!compared || NO_COUNT.has(compared.by) || !card || !balancer || !workstation) return null;
  const start = right(hasWaiting ? workstation : balancer) + COMPARISON.gap;
  const end = (hasWaiting ? balancer.x : (cloud?.x ?? right(layout.rows.workers))) - COMPARISON.gap;
  const width = (end - start) / textScaleOf(layout.detail);
  if (width < COMPARISON.width) return null;
  const hasIcon = width >= COMPARISON.iconWidth;
  return (
    <p
      className="compared"
      style={{
        left: end,
        top: centreY(balancer),
        maxWidth: end - start,
        fontSize: hasIcon || layout.detail === "large" ? undefined : 14,
      }}
      aria-hidden
    >
      {hasIcon && <ComponentIcon name="kube-controller-manager" />}
      {width >= COMPARISON.sentenceWidth ? comparedText(compared) : wantHaveText(compared)}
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
  const { x = 0, y = 0, w = 0, h = 0 } = layout.hosts.get("load-balancer") ?? {};
  const stop = lit?.first === undefined && beat.key === "refused" ? way.hops.at(-1) : undefined;
  return (
    <>
      <Comparison layout={layout} beat={beat} />
      <Arrows em={textSizeOf(layout.detail)} className="beat-path">
        {/* Lines pass behind the load balancer's name. */}
        <clipPath id="beat-clip">
          <path clipRule="evenodd" d={`M-99 -99H1e5V1e5H-99zM${x} ${y}h${w}v${h}h${-w}z`} />
        </clipPath>
        <g clipPath="url(#beat-clip)">
          {way.watches?.map((points, at) => (
            <Arrow key={at} points={points} meaning="watch" state="current" data-watch />
          ))}
          {way.paths.map((points, at) => (
            <Arrow key={at} points={points} meaning="request" state="current" />
          ))}
        </g>
        {way.hops.map((hop) =>
          hop === stop ? (
            <g key={hop.number} transform={`translate(${hop.x} ${hop.y})`} data-refused>
              <circle r={discRadius(layout) + 4} />
              <rect x={-9} y={-2.5} width={18} height={5} />
            </g>
          ) : (
            <ArrowLabel key={hop.number} at={[hop.x, hop.y]} number={hop.number} />
          ),
        )}
      </Arrows>
    </>
  );
}
