/** The grid of the workers. Each zone has columns of its own. */
import { compareText } from "../../../../../shared/text/compare";
import type { ClusterConfig, HostView } from "../../../../worker/protocol/protocol";
import type { CardPlan } from "./card-plans";
import { rect, type Rect, type Size } from "../../shared/kit/geometry";

export interface Zone {
  /** Empty for workers without a zone. */
  readonly name: string;
  readonly workers: readonly string[];
}

/** Groups workers by the zones in the configuration, ignoring the simulated cloud's default zones. */
export function zonesOf(
  { machines = [] }: ClusterConfig,
  workers: readonly Pick<HostView, "id" | "zone">[],
): Zone[] {
  const configured = new Map(
    machines.flatMap(({ name, role, zone = "" }) => (role === "worker" ? [[name, zone]] : [])),
  );
  const names = new Set(configured.values());
  const zones = new Map<string, string[]>();
  for (const { id, zone } of workers) {
    const name = configured.get(id) ?? (names.has(zone) ? zone : "");
    if (!zones.get(name)?.push(id)) zones.set(name, [id]);
  }
  return [...zones]
    .map(([name, ids]) => ({ name, workers: ids }))
    .toSorted((a, b) => compareText(a.name, b.name));
}

export interface WorkerGrid {
  readonly plan: CardPlan;
  readonly cards: ReadonlyMap<string, Rect>;
  /** Bounding box of each named zone. */
  readonly zones: ReadonlyMap<string, Rect>;
}

export const COLUMN_GAP = 10;
/** Two wires run between rows: the users' and the control plane's. */
export const ROW_GAP = 26;
const IDEAL_ASPECT_RATIO = 1.6;

/** The grid with the largest cards and the fewest empty cells, or undefined if no card fits. */
export function workerGrid(
  zones: readonly Zone[],
  area: Rect,
  planFor: (size: Size) => CardPlan | undefined,
): WorkerGrid | undefined {
  const count = zones.reduce((sum, { workers }) => sum + workers.length, 0);
  let best: { readonly plan: CardPlan; readonly rows: number; readonly score: number } | undefined;
  for (let rows = 1; rows <= Math.max(1, count); rows++) {
    const columns = zones.reduce((sum, { workers }) => sum + Math.ceil(workers.length / rows), 0) || 1;
    const w = Math.floor((area.w + COLUMN_GAP) / columns) - COLUMN_GAP;
    const h = Math.floor((area.h + ROW_GAP) / rows) - ROW_GAP;
    const plan = planFor({ w, h });
    const score = (Math.min(w / IDEAL_ASPECT_RATIO, h) * count) / (rows * columns);
    if (plan && score > (best?.score ?? -1)) best = { plan, rows, score };
  }
  if (!best) return undefined;
  const { plan, rows } = best;
  const cards = new Map<string, Rect>();
  const frames = new Map<string, Rect>();
  const step = plan.w + COLUMN_GAP;
  let { x } = area;
  for (const { name, workers } of zones) {
    const columns = Math.ceil(workers.length / rows);
    for (const [at, id] of workers.entries()) {
      const y = area.y + Math.floor(at / columns) * (plan.h + ROW_GAP);
      cards.set(id, rect(x + (at % columns) * step, y, plan.w, plan.h));
    }
    if (name !== "") frames.set(name, { ...area, x, w: columns * step - COLUMN_GAP });
    x += columns * step;
  }
  return { plan, cards, zones: frames };
}
