/** Routes each link between the boxes of a layout, in em. Lines run in lanes beside the cards. */
import { bottom, centreX, centreY, line, right, type Point, type Rect } from "../shared/kit/geometry";
import { LANE, type Structure } from "./columns";
import { cardsOf, type Card, type Drawing, type Link } from "./drawing";
import type { Layout } from "./layout";
import { CALL_ABOVE, FRAME_INLET } from "./namespace-frames";
import { clamp, LINE, RULE, rulesHeight, textHeight } from "./sizes";
import { BUS, USED_GAP } from "./workload-layout";

export interface Line {
  readonly link: Link;
  readonly points: readonly Point[];
}

/** A line that runs from its start to a lane, along the lane, and on to its end. */
interface Detour {
  readonly link: Link;
  /** Lines of one group share their lane. */
  readonly group: string;
  readonly start: readonly Point[];
  readonly end: readonly Point[];
}

const isFailed = ({ state }: Link): boolean => state === "broken" || state === "blocked";

/** Groups whose vertical parts overlap get different lanes, as long as there are any. */
function throughLanes(detours: readonly Detour[], x: number, count: number): Line[] {
  const ends: number[] = [];
  return [...Map.groupBy(detours, ({ group }) => group).values()]
    .map((all) => {
      const ys = all.flatMap(({ start, end }) => [start.at(-1)?.[1] ?? 0, end[0]?.[1] ?? 0]);
      return { all, top: Math.min(...ys), end: Math.max(...ys) };
    })
    .sort((a, b) => a.top - b.top)
    .flatMap(({ all, top, end }) => {
      const free = ends.findIndex((y) => y < top - 0.5);
      const lane =
        free >= 0 ? free : ends.length < Math.max(1, count) ? ends.length : ends.indexOf(Math.min(...ends));
      ends[lane] = end;
      const at = x + LANE.w * lane;
      return all.map(({ link, start, end: last }): Line => {
        const [from, to] = [start.at(-1)?.[1] ?? 0, last[0]?.[1] ?? 0];
        return { link, points: [...start, [at, from], [at, to], ...last] };
      });
    });
}

class Router {
  readonly #layout: Layout;
  readonly #structure: Structure;
  readonly #cards: ReadonlyMap<string, Card>;
  readonly #linksTo: ReadonlyMap<string, readonly Link[]>;

  constructor(drawing: Drawing, structure: Structure, layout: Layout) {
    [this.#layout, this.#structure] = [layout, structure];
    this.#cards = new Map(cardsOf(drawing).map((card) => [card.key, card]));
    this.#linksTo = Map.groupBy(drawing.links, ({ to }) => to);
  }

  roleOf(key: string): Card["role"] | undefined {
    return this.#cards.get(key)?.role;
  }

  /** From a pod or its frame to what it uses. */
  use(from: Rect, to: Rect, frame: Rect): Point[] {
    const y = clamp(to.y + 0.9, centreY(from), bottom(to) - 0.9);
    const start = from === frame ? clamp(frame.y + 0.6, centreY(to), bottom(frame) - 0.6) : centreY(from);
    return line([right(from), start], start, to.x - USED_GAP + 0.6, from === frame ? start : y, to.x);
  }

  /** From a Service to a pod, or to the frame. */
  selection(link: Link, from: Rect, frame: Rect): Detour | undefined {
    const { shape, boxes, workloads } = this.#layout;
    const [workload, pod] = [workloads.get(link.to), boxes.get(link.pod ?? "")];
    if (workload === undefined || (link.pod && !pod)) return undefined;
    const fronts = this.#structure.frontsOf.get(link.to) ?? [];
    const [index, count] = [Math.min(2, fronts.indexOf(link.from)), Math.min(3, fronts.length)];
    const shift = index - (count - 1) / 2;
    const start: Point[] = [[shape.isStacked ? from.x : right(from), centreY(from)]];
    const detour = (...end: Point[]): Detour => ({ link, group: link.from, start, end });
    if (!pod || workload.level === "square")
      return detour([frame.x, frame.y + workload.entryY + shift * BUS.step]);
    if (workload.columns === 1) return detour([pod.x, centreY(pod) + shift * 0.7]);
    const [x, y] = [centreX(pod) + shift * 1.2, pod.y - BUS.h + 0.3 - BUS.step * (count - 1 - index)];
    return detour([x, y], [x, pod.y]);
  }

  #startOfCall(link: Link, from: Rect): Point[] {
    const { labels, shape } = this.#layout;
    const [card, label] = [this.#cards.get(link.from), labels.get(link)];
    if (link.isAlias) return [[shape.isStacked ? right(from) : from.x, bottom(from) - 0.6]];
    if (label === undefined) {
      const rules = card && link.rule !== undefined ? textHeight(card, from.w) : undefined;
      const y =
        rules && from.y + rules + rulesHeight(card?.rules?.slice(0, link.rule)) + RULE.gap + RULE.h / 2;
      return [[right(from), y ?? centreY(from)]];
    }
    const calls = this.#structure.callsOf.get(link.from) ?? [];
    // Lines that turn earlier leave the frame nearer to their lane, so that they do not cross.
    const order = shape.isStacked ? calls.length - 1 - calls.indexOf(link) : calls.indexOf(link);
    const x = from.x + 1.2 + LANE.w * Math.min(order, LANE.calls - 1);
    return line([x, bottom(from)], shape.isStacked ? bottom(label) + 0.2 : label.y + LINE / 2);
  }

  #endOfCall(link: Link, to: Rect): Point[] {
    const role = this.roleOf(link.to);
    if (role === "workload") return line([right(to) - 1.5, to.y - CALL_ABOVE], to.y);
    const others = this.#linksTo.get(link.to)?.filter((one) => !this.#structure.direct.has(one)) ?? [];
    const isApart = isFailed(link) && others.some((one) => !isFailed(one));
    const y = (role === "route" ? to.y + 0.9 : centreY(to)) + (isApart ? 0.9 : 0);
    return [[this.#layout.shape.isStacked || role === "route" ? right(to) : to.x, y]];
  }

  /** From users, a rule or a workload to what it calls. @param isNext the target is the next card below */
  call(link: Link, from: Rect, to: Rect, isNext: boolean): Line | Detour {
    const start = this.#startOfCall(link, from);
    const [x = 0] = start[0] ?? [];
    if (this.#structure.direct.has(link)) {
      const turn = this.#layout.shape.isStacked ? x : centreX(to);
      return {
        link,
        points: line([x, bottom(from)], Math.min(to.y - 0.9, start.at(-1)?.[1] ?? 0), turn, to.y),
      };
    }
    const middle = this.#cards.get(link.to)?.namespace
      ? Math.min(right(from), right(to)) - FRAME_INLET
      : Math.min(centreX(from), centreX(to));
    if (isNext) return { link, points: line([middle, bottom(from)], to.y) };
    return { link, group: `${link.to} ${isFailed(link)}`, start, end: this.#endOfCall(link, to) };
  }
}

/** Lines that share a stretch are drawn in this order, so that a failed branch does not cover a working trunk. */
const layerOf = (link: Link): number =>
  link.meaning === "former"
    ? 0
    : link.state === "ok"
      ? 3
      : isFailed(link)
        ? link.pod
          ? 1
          : 2
        : link.pod
          ? 2
          : 1;

/** Squares have no room for a line each, so one line of each state leads to their frame. */
function withoutRepeats(links: readonly Link[], { workloads }: Layout): Link[] {
  const isToSquare = ({ to, pod }: Link): boolean =>
    pod !== undefined && workloads.get(to)?.level === "square";
  const merged = Map.groupBy(
    links.filter((link) => isToSquare(link) && link.meaning !== "former"),
    ({ from, to }) => `${from} ${to}`,
  );
  return [
    ...links.filter((link) => !isToSquare(link)),
    ...[...merged.values()].flatMap((all) => {
      const [chosen] = all.toSorted((a, b) => Number(isFailed(b)) - Number(isFailed(a)));
      if (chosen === undefined) return [];
      const { pod: _pod, ...link } = chosen;
      return link;
    }),
  ];
}

export function linesOf(drawing: Drawing, structure: Structure, layout: Layout): Line[] {
  const router = new Router(drawing, structure, layout);
  const { boxes, columns, shape } = layout;
  const column = [...drawing.entries, ...(shape.isStacked ? (drawing.tiers[0]?.fronts ?? []) : [])].map(
    ({ key }) => key,
  );
  const [lines, calls, selections]: [Line[], Detour[], Detour[]] = [[], [], []];
  for (const link of withoutRepeats(drawing.links, layout)) {
    const [from, to] = [boxes.get(link.from), boxes.get(link.to)];
    if (from === undefined || to === undefined) continue;
    if (router.roleOf(link.to) === "used") {
      const start = link.pod ? boxes.get(link.pod) : from;
      if (start) lines.push({ link, points: router.use(start, to, from) });
    } else if (router.roleOf(link.from) === "service" && !link.isAlias) {
      const detour = router.selection(link, from, to);
      if (detour) selections.push(detour);
    } else {
      const isNext =
        link.rule === undefined &&
        !link.isAlias &&
        column.includes(link.from) &&
        column[column.indexOf(link.from) + 1] === link.to;
      const routed = router.call(link, from, to, isNext);
      if ("points" in routed) lines.push(routed);
      else calls.push(routed);
    }
  }
  return [
    ...lines,
    ...throughLanes(calls, columns.laneX, structure.lanes.calls),
    ...throughLanes(selections, columns.trunkX, structure.lanes.trunks),
  ].sort((a, b) => layerOf(a.link) - layerOf(b.link));
}
