/** Draws the current beat or explanation: its tokens while they travel, and otherwise its path. */
import { useStore } from "@xyflow/react";
import { useEffect, useMemo } from "react";
import type { ReactNode, RefObject } from "react";
import { optionalPart } from "../../../core/components/preloadable";
import { useReducedMotion } from "../../../core/hooks/use-media";
import { playbackOf, useCluster } from "../../../core/scene/cluster-store";
import { drawFlights, useFlight } from "../../../core/scene/flight";
import { useUi } from "../../../core/settings/ui-store";
import { isQuick } from "../../../core/playback/story";
import { useApplyHighlight, useHighlight } from "../../selection/use-highlight";
import { Arrow, ArrowLabel, Arrows } from "../../shared/kit/arrow";
import { textSizeOf } from "../layout/card-plans";
import { ActorNote } from "../tokens/actor-note";
import { BeatTokens } from "../tokens/beat-tokens";
import { causalPathOf, type StageHighlight } from "./causal-path";
import { discRadius } from "./discs";
import type { StageGeometry } from "./routes";

/** The map works without the path if its code cannot be loaded. */
const RequestLegs = optionalPart(async () => (await import("./request-legs")).RequestLegs);

interface OnMap {
  readonly layout: StageGeometry;
}

function StillPath({ layout, lit }: OnMap & { readonly lit: StageHighlight }): ReactNode {
  const { watches = [], paths, hops, stop } = useMemo(() => causalPathOf(layout, lit), [layout, lit]);
  const [beat] = lit.first === undefined ? lit.captions : [];
  const flight =
    beat?.key === undefined
      ? undefined
      : beat.flights?.findLast(
          ({ stages }) => stages[0]?.[0]?.to === beat.path?.[0] || stages[0]?.[0]?.from === beat.path?.[0],
        );
  const write = flight?.stages.flat().find(({ kind, label }) => kind === "write" && label);
  return (
    <>
      <ActorNote layout={layout} reason={flight?.reason} write={write} />
      <Arrows em={textSizeOf(layout.detail)} className="beat-path">
        <g clipPath="url(#beside-balancer)">
          {watches.map((points, at) => (
            <Arrow key={at} points={points} meaning="watch" state="current" data-watch />
          ))}
          {paths.map((points, at) => (
            <Arrow key={at} points={points} meaning="request" state="current" />
          ))}
        </g>
        {hops.map(({ number, x, y }) => (
          <ArrowLabel key={number} at={[x, y]} number={number} />
        ))}
        {stop && (
          <g transform={`translate(${stop.x} ${stop.y})`} data-refused>
            <circle r={discRadius(layout) + 4} />
            <rect x={-9} y={-2.5} width={18} height={5} />
          </g>
        )}
      </Arrows>
    </>
  );
}

export function BeatPath({
  layout,
  stage,
}: OnMap & { readonly stage: RefObject<HTMLElement | null> }): ReactNode {
  const lit = useHighlight();
  useApplyHighlight(
    stage,
    lit,
    useStore((state) => state.nodes),
  );
  const isReduced = useReducedMotion();
  // An export's page is inert, and takes still pictures.
  useEffect(() => (isReduced || document.body.inert ? undefined : drawFlights()), [isReduced]);
  const position = useFlight((state) => state.position);
  const isRushed = useCluster(isQuick) && !isReduced;
  // During playback, the tokens have shown the path. What remains is their effect.
  const isPlaying = useCluster((state) => playbackOf(state).playing);
  const [beat] = lit?.first === undefined ? (lit?.captions ?? []) : [];
  const hasFlown = isPlaying && !isReduced && beat?.key !== undefined && beat.flights !== undefined;
  const request = useUi((state) => state.explained?.request);
  const { x = 0, y = 0, w = 0, h = 0 } = layout.hosts.get("load-balancer") ?? {};
  const { reason, stages = [] } = position?.beat.flights?.[position.flight] ?? {};
  const hasReason =
    !isRushed && stages.slice(0, (position?.stage ?? 0) + 1).some(([leg]) => leg?.from === reason?.actor);
  if (request && !position) return <RequestLegs layout={layout} path={request} />;
  return (
    <>
      {/* Lines pass behind the load balancer's name. */}
      <svg className="absolute size-0" aria-hidden>
        <clipPath id="beside-balancer">
          <path clipRule="evenodd" d={`M-99 -99H1e5V1e5H-99zM${x} ${y}h${w}v${h}h${-w}z`} />
        </clipPath>
      </svg>
      {position && <BeatTokens layout={layout} position={position} />}
      {position && hasReason && <ActorNote layout={layout} reason={reason} write={undefined} />}
      {!position && lit && !hasFlown && <StillPath layout={layout} lit={lit} />}
    </>
  );
}
