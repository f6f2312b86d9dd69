/** Lists the arrows of a step or a traced request, by the ids of their ends. */
import { watchesOf } from "../../../../../shared/contracts/actors";
import type { Leg } from "../../../../../shared/contracts/flights";
import { firstPart } from "../../../../../shared/text/path";
import { currentScene } from "../../../core/scene/cluster-store";
import type { Highlighted, RequestPath } from "../../../core/settings/ui-store";
import type { Order } from "../../shared/kit/dot";
import type { LineState } from "../../shared/kit/line-styles";
import { isOutside } from "../layout/lanes";
import { stagePaths } from "../../selection/beat-actors";
import type { StageHighlight } from "../wires/causal-path";

export interface Link {
  /** Each end is `host/process`, `host/rules`, `host/pod/`, `host/`, or a Service's id after `SERVICE_END`. */
  readonly from: string;
  readonly to: string;
  readonly meaning: "watch" | "request";
  readonly state: LineState;
  readonly number?: number | undefined;
  readonly order?: Order | undefined;
}

export const SERVICE_END = "service:";

function linksOf(beat: Highlighted): Link[] {
  return [
    ...watchesOf(beat).map(({ from, to }): Link => ({ from, to, meaning: "watch", state: "current" })),
    ...stagePaths(beat).flatMap((path) =>
      path.slice(1).map((to, at): Link => ({
        from: path[at] ?? "",
        to,
        meaning: "request",
        state: beat.key === "refused" && at === path.length - 2 ? "failed" : "current",
      })),
    ),
  ];
}

export const linkOfLeg = ({ kind, from, to, isLost }: Leg): Link => ({
  from,
  to,
  meaning: kind === "watch" ? "watch" : "request",
  state: isLost ? "failed" : "current",
});

function volumeLinks({ key, about }: Highlighted): Link[] | undefined {
  const { from, node } = about.map((id) => currentScene()?.volumes[id]).find((one) => one?.from) ?? {};
  return key === "pods-back" && from
    ? [{ from: `${from.node}/`, to: `${node}/`, meaning: "request", state: "current" }]
    : undefined;
}

/** A chain of causes numbers the first arrow of each cause. */
export function stepLinks({ captions, first }: StageHighlight): Link[] {
  const links =
    first === undefined
      ? captions.slice(0, 1).flatMap((beat) => volumeLinks(beat) ?? linksOf(beat))
      : captions.flatMap((caption, at) =>
          linksOf(caption).map((link, index) => (index === 0 ? { ...link, number: first + at } : link)),
        );
  return links.filter(
    ({ from, to }, at) => from !== to && links.findIndex((one) => one.from === from && one.to === to) === at,
  );
}

/** A request from outside passes the card of its load balancer. */
export const requestLinks = ({ legs, entry }: RequestPath): Link[] =>
  legs.flatMap(({ from, to, state }) => {
    const ends =
      entry && [from, to].map(firstPart).some(isOutside) ? [from, SERVICE_END + entry, to] : [from, to];
    return ends.slice(1).map((end, at): Link => ({
      from: ends[at] ?? "",
      to: end,
      meaning: "request",
      state: state === "next" ? "ahead" : state,
      order: state === "current" ? [at, ends.length - 1] : undefined,
    }));
  });
