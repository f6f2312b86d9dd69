/** Which Services stand on the users' way, and where. */
import type { Scene } from "../../../worker/protocol/protocol";
import { centreY, type Rect } from "./geometry";
import type { StageLayout } from "./layout";

export interface ShownService {
  readonly id: string;
  /** Of its kind and name. */
  readonly letters: number;
  /** Who sends requests to it: the users, an Ingress or a Gateway; "" for nobody on the stage. */
  readonly from: string;
}

export interface ServicePlace extends ShownService {
  readonly rect: Rect;
  /** The height at which its lines run to the machines. */
  readonly laneY: number;
}

/** The one that the users ask, and the first of `wanted` that is another. Before each stands what leads to it. */
export function shownServices(
  { services, traffic }: Pick<Scene, "services" | "traffic">,
  wanted: readonly string[],
): ShownService[] {
  const shown = new Map<string, ShownService>();
  const show = (id: string, from: string): string => {
    const view = services[id];
    if (view && !shown.has(id))
      shown.set(id, { id, from, letters: view.name.length + (view.backends ? 8 : 15) });
    return view ? id : from;
  };
  const wayTo = (id: string): string =>
    Object.values(services).find(({ backends }) => backends?.includes(id))?.id ?? "";
  const asked = traffic.service ?? "";
  // An Ingress without an address is on nobody's way.
  show(asked, traffic.site === "" ? "users" : show(wayTo(asked), "users"));
  const other = wanted.find((id) => services[id] && !shown.has(id)) ?? "";
  const backends = services[other]?.backends;
  if (backends) show(backends[0] ?? "", show(other, ""));
  else show(other, show(wayTo(other), ""));
  return [...shown.values()];
}

const GAP = 22;

/** From the left. The first one's lines leave it sideways, as long as nothing stands in their way. */
export function placeServices(
  { services: row }: StageLayout,
  shown: readonly ShownService[],
): ServicePlace[] {
  const most = (row.w + GAP) / Math.max(2, shown.length) - GAP;
  let { x } = row;
  let lanes = 0;
  return shown.map((service) => {
    const rect = { ...row, x, w: Math.min(most, 44 + service.letters * 10.4) };
    x += rect.w + GAP;
    const isLast = !shown.some(({ from }) => from === service.id);
    return {
      ...service,
      rect,
      laneY: shown.length === 1 ? centreY(row) : row.y - 4 - (isLast ? 4 * lanes++ : 0),
    };
  });
}
