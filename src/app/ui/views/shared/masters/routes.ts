/** The arrows of the picture of the masters. They are routed for a row, and transposed for a column. */
import { bottom, centreX, line, rect, right, type Point, type Rect } from "../kit/geometry";
import type { MeasuredArrow, Measurement } from "../kit/measured-arrows";
import type { MastersModel, Transfer } from "./model";

export interface Routed extends Pick<MastersModel, "request" | "transfers" | "cuts"> {
  /** The API server's call to etcd has had no effect. */
  readonly isBlocked: boolean;
}

const STATES = { arrived: "current", "in-flight": "ahead", lost: "failed" } as const;
const ORDER: readonly Transfer["kind"][] = ["forward", "append", "vote-request", "vote"];
/** The distance of a lane from the members (em). */
const LANE = 0.85;
/** The same for the second lane below the cards (em). */
const OUTER_LANE = 1.4;

interface Route {
  readonly points: readonly Point[];
  readonly label: Point;
}

/**
 * Neighbours are joined directly, and others through the lane above or below the members.
 * @param isBypass both lanes lie below the cards, and a number stands on its sender
 */
function peerRoute(from: Rect, to: Rect, isAbove: boolean, em: number, isBypass: boolean): Route {
  const side = Math.sign(to.x - from.x);
  const start = side > 0 ? right(from) : from.x;
  const end = side > 0 ? to.x : right(to);
  if (Math.abs(end - start) < from.w + em) {
    const y = from.y + from.h * (isAbove ? 0.32 : 0.68);
    return { points: line([start, y], y, end), label: [(start + end) / 2, y + (isAbove ? -em : em)] };
  }
  if (isBypass) {
    const inset = side * (isAbove ? 2.8 : 1) * em;
    const y = bottom(from) + (isAbove ? OUTER_LANE : LANE) * em;
    return {
      points: line([start - inset, bottom(from)], y, end + inset, bottom(to)),
      label: [start - inset, bottom(from) + 0.6 * em],
    };
  }
  const edge = isAbove ? from.y : bottom(from);
  const lane = edge + (isAbove ? -LANE : LANE) * em;
  return {
    points: line([start - side * 0.8 * em, edge], lane, end + side * 1.2 * em, edge),
    label: [end - side * 1.1 * em, lane],
  };
}

export function routeMasters(routed: Routed, { parent, em, boxOf }: Measurement): MeasuredArrow[] {
  const { request, transfers, cuts, isBlocked } = routed;
  // A master that lists its keys needs the whole width, so its parts stay below each other.
  const isColumn = parent.closest('[data-form~="narrow"]') !== null && !parent.querySelector(".masters-keys");
  const turn = ([x, y]: Point): Point => (isColumn ? [y, x] : [x, y]);
  const turned = (selector: string): Rect | undefined => {
    const box = boxOf(selector);
    return box && isColumn ? rect(box.y, box.x, box.h, box.w) : box;
  };
  const part = (host: string | undefined, name = "etcd"): Rect | undefined =>
    turned(`[data-process="${CSS.escape(`${host}/${name}`)}"]`);
  const isBypass = !isColumn && parent.querySelector("[data-bypass]") !== null;
  const kinds = ORDER.filter((kind) => transfers.some((one) => one.kind === kind && one.state !== "lost"));
  const steps = [...(request ? ["request"] : []), ...(isBlocked ? [] : kinds)];
  const numbered = (step: string, at: Point): Pick<MeasuredArrow, "label" | "order"> => {
    const place = steps.indexOf(step);
    if (place < 0) return {};
    return {
      order: [place, steps.length],
      label: steps.length > 1 ? { at: turn(at), number: place + 1 } : undefined,
    };
  };
  const arrows: MeasuredArrow[] = [];
  const add = (points: readonly Point[], rest: Partial<MeasuredArrow>): void =>
    void arrows.push({
      meaning: "request",
      state: "current",
      radius: 0.35,
      points: points.map(turn),
      ...rest,
    });

  for (const { a, b } of cuts) {
    const from = part(a);
    const to = part(b);
    const isUsed = transfers.some((one) => [a, b].includes(one.from) && [a, b].includes(one.to));
    if (!from || !to || isUsed) continue;
    const { points } = peerRoute(from, to, false, em, isBypass);
    add(points, { meaning: "idle", state: "failed" });
  }
  // Where messages share a lane, those that arrived lie on top.
  for (const one of transfers.toSorted((a, b) => Number(b.state === "lost") - Number(a.state === "lost"))) {
    const from = part(one.from);
    const to = part(one.to);
    if (!from || !to) continue;
    const isAbove = one.kind === "forward" || one.kind === "vote";
    const { points, label } = peerRoute(from, to, isAbove, em, isBypass);
    add(points, {
      state: STATES[one.state],
      "data-etcd-message": one.kind,
      ...(one.state !== "lost" && numbered(one.kind, label)),
    });
  }

  const client = turned(".masters-client");
  const server = part(request?.server, "kube-apiserver");
  const member = part(request?.member);
  if (!client || !server) return arrows;
  const x = isColumn ? centreX(server) : right(server) - Math.max(1.8 * em, 0.25 * server.w);
  if (isColumn) {
    const margin = client.y + 0.65 * em;
    add(line([right(client), margin], margin, x, server.y), numbered("request", [x - 1.2 * em, margin]));
  } else {
    const lane = bottom(boxOf(".masters-head") ?? client) + 0.7 * em;
    const start = Math.max(client.x + em, Math.min(x, right(client) - em));
    add(line([start, bottom(client)], lane, x, server.y), numbered("request", [x, lane]));
  }
  if (member) add(line([x, bottom(server)], member.y), { state: isBlocked ? "failed" : "current" });
  return arrows;
}
