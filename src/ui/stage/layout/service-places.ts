/** Selects and positions the Services shown on the path of user traffic. */
import type { ServiceView } from "../../../scene/model/network";
import type { Scene } from "../../../worker/protocol/protocol";
import { centreY, type Rect } from "./geometry";
import type { StageLayout } from "./layout";

export interface ShownService {
  readonly id: string;
  /** Length of the label (kind and name). */
  readonly letters: number;
  /** Source of its requests: the users, an Ingress or a Gateway. Empty if none is on the stage. */
  readonly from: string;
}

export interface ServicePlace extends ShownService {
  readonly rect: Rect;
  /** The y coordinate of its wires to the machines. */
  readonly laneY: number;
}

export const awaitsAddress = ({ type, external }: ServiceView): boolean =>
  type === "LoadBalancer" && external[0] === "pending";

/**
 * The Service that receives user traffic, and one other: the first in `wanted`, or else one that awaits its address.
 * Each follows its Ingress or Gateway.
 */
export function shownServices(
  { services, traffic }: Pick<Scene, "services" | "traffic">,
  wanted: readonly string[],
): ShownService[] {
  const shown = new Map<string, ShownService>();
  const show = (id: string, from: string): string => {
    const view = services[id];
    if (view && !shown.has(id))
      shown.set(id, {
        id,
        from,
        letters: view.name.length + (view.backends ? 8 : awaitsAddress(view) ? 21 : 15),
      });
    return view ? id : from;
  };
  const frontendOf = (id: string): string =>
    Object.values(services).find(({ backends }) => backends?.includes(id))?.id ?? "";
  const target = traffic.service ?? "";
  // An Ingress without an address carries no traffic.
  show(target, traffic.site === "" ? "users" : show(frontendOf(target), "users"));
  const pending = Object.values(services)
    .filter(awaitsAddress)
    .map(({ id }) => id)
    .sort();
  const other = [...wanted, ...pending].find((id) => services[id] && !shown.has(id)) ?? "";
  const backends = services[other]?.backends;
  if (backends) show(backends[0] ?? "", show(other, ""));
  else show(other, show(frontendOf(other), ""));
  return [...shown.values()];
}

const GAP = 22;

/** Places Services left to right. A lone Service's wires leave it sideways. */
export function placeServices(
  { services: row }: StageLayout,
  shown: readonly ShownService[],
): ServicePlace[] {
  const maxWidth = (row.w + GAP) / Math.max(2, shown.length) - GAP;
  let { x } = row;
  let lanes = 0;
  return shown.map((service) => {
    const rect = { ...row, x, w: Math.min(maxWidth, 44 + service.letters * 10.4) };
    x += rect.w + GAP;
    const isLast = !shown.some(({ from }) => from === service.id);
    return {
      ...service,
      rect,
      laneY: shown.length === 1 ? centreY(row) : row.y - 4 - (isLast ? 4 * lanes++ : 0),
    };
  });
}
