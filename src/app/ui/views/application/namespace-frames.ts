/** Places a frame around the routes, and one around the tiers, of each namespace, in em. */
import { bottom, rect, right, type Rect } from "../shared/kit/geometry";
import { cardsOf, namespaceOf, type Card, type Drawing, type Link, type Tier } from "./drawing";

/** The height of a frame's name, and the space around its cards. */
export const FRAME = { header: 1.5, padding: 0.35 };
/** A line from above passes the name within this distance of the cards' right edge. */
export const FRAME_INLET = 0.8;
/** A call to a workload's own address arrives this far above its card. */
export const CALL_ABOVE = 0.7;

export interface NamespaceFrame {
  readonly key: string;
  readonly namespace: string;
  readonly box: Rect;
}

/** The further space between two neighbors, where the frame of one ends and that of the other begins. */
export const frameGap = (above: string | undefined, below: string | undefined): number =>
  above === below ? 0 : (above ? FRAME.padding / 2 : 0) + (below ? FRAME.header : 0);

/** @param items the rectangles of one column. Its frames are equally wide. */
function framesIn(
  column: string,
  items: readonly { readonly namespace: string | undefined; readonly boxes: readonly Rect[] }[],
): NamespaceFrame[] {
  const all = items.flatMap(({ boxes }) => boxes);
  const x = Math.min(...all.map((box) => box.x)) - FRAME.padding;
  const w = Math.max(...all.map(right)) + FRAME.padding - x;
  return [...Map.groupBy(items, ({ namespace }) => namespace)].flatMap(([namespace, own]) => {
    if (namespace === undefined) return [];
    const boxes = own.flatMap((item) => item.boxes);
    const y = Math.min(...boxes.map((box) => box.y)) - FRAME.header;
    const h = Math.max(...boxes.map(bottom)) + FRAME.padding - y;
    return { key: `${column} ${namespace}`, namespace, box: rect(x, y, w, h) };
  });
}

/** The space above a framed tier for the line of a call to its workload. */
export const spaceAbove = ({ links }: Drawing, tier: Tier): number =>
  namespaceOf(tier) &&
  tier.workload &&
  links.some(({ from, to, call }) => to === tier.key && call?.from === from)
    ? CALL_ABOVE
    : 0;

export function namespaceFrames(
  drawing: Drawing,
  boxes: ReadonlyMap<string, Rect>,
  labels: ReadonlyMap<Link, Rect>,
): NamespaceFrame[] {
  const boxesOf = (cards: readonly Card[]): Rect[] => cards.flatMap(({ key }) => boxes.get(key) ?? []);
  const entries = drawing.entries.map((card) => ({ namespace: card.namespace, boxes: boxesOf([card]) }));
  const tiers = drawing.tiers.filter(namespaceOf).map((tier) => {
    const space = spaceAbove(drawing, tier);
    const cards = boxesOf(cardsOf({ entries: [], tiers: [tier] })).map(({ x, y, w, h }) =>
      rect(x, y - space, w, h + space),
    );
    const calls = [...labels].flatMap(([{ from }, box]) => (from === tier.key ? box : []));
    return { namespace: namespaceOf(tier), boxes: [...cards, ...calls] };
  });
  return [...framesIn("entries", entries), ...framesIn("tiers", tiers)];
}
