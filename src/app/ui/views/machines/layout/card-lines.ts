/** The lines on a card, in its coordinates, which messages and arrows follow. */
import { MIN_LINE_LENGTH, type CardPlan } from "./card-plans";
import { bottom, centreX, centreY, line, right, type Point, type Rect } from "../../shared/kit/geometry";

/** The minimum distance of a line's end from a corner of its box. */
const CORNER = 8;
/** The distance of the line of kube-proxy and the kubelet from a column of both. */
const COLUMN_LINE = 12;
/** The distance of the line below a row of icons from the API server's lower edge. */
const ICON_LINE = 9;
/** The distance of the kubelet's line from the left edge of containerd's frame, above its label. */
const RUNTIME_LINE = 60;

const spansY = (outer: Rect, y: number): boolean => outer.y < y && y < bottom(outer);

/** A horizontal line between two boxes, at the middle of the first. */
const across = (from: Rect, to: Rect): Point[] =>
  from.x < to.x
    ? [
        [right(from), centreY(from)],
        [to.x, centreY(from)],
      ]
    : [
        [from.x, centreY(from)],
        [right(to), centreY(from)],
      ];

/** The line from a component to the API server on the same card. */
export function apiLink({ parts, form }: CardPlan, name: string): Point[] | undefined {
  const [box, server] = [parts.get(name), parts.get("kube-apiserver")];
  if (!box || !server || box === server || name === "containerd") return undefined;
  if (form === "signs") {
    // Only the strip, whose API server is as high as etcd, has room for lines.
    if (parts.get("etcd")?.y !== server.y) return undefined;
    if (name !== "etcd") return line([centreX(box), bottom(box)], bottom(server) - ICON_LINE, server.x);
  }
  if (spansY(server, centreY(box))) return across(box, server);
  if (box.y < server.y) return line([centreX(server), bottom(box)], server.y);
  if (box.x < centreX(server)) return line([centreX(server), box.y], bottom(server));
  return line([centreX(box), box.y], (box.y + bottom(server)) / 2, right(server) - CORNER, bottom(server));
}

/** The line from the kubelet to containerd's frame, unless the two are so close that it would be a stub. */
export function runtimeLink({ parts, runtime }: CardPlan): Point[] | undefined {
  const kubelet = parts.get("kubelet");
  if (!kubelet || !runtime) return undefined;
  if (spansY(runtime, centreY(kubelet))) return across(kubelet, runtime);
  const x = Math.min(centreX(kubelet), runtime.x + RUNTIME_LINE);
  return runtime.y - bottom(kubelet) < MIN_LINE_LENGTH ? undefined : line([x, bottom(kubelet)], runtime.y);
}

/** The components whose lines leave a card. */
export const uplinkNames = ({ ports }: CardPlan): readonly string[] =>
  ports ? ["kube-apiserver", "cloud-controller-manager"] : ["kubelet", "kube-proxy"];

/** The line from a component to the card's edge: downwards on a master, and upwards on a worker. */
export function uplink(plan: CardPlan, name: string): Point[] | undefined {
  const { parts, ports, form, w, h } = plan;
  const box = parts.get(name);
  if (!box || !uplinkNames(plan).includes(name)) return undefined;
  if (ports) {
    const x = ports[name === "kube-apiserver" ? "api" : "cloud"];
    // A line that would pass beside its icon starts at the card's edge.
    return box.x < x && x < right(box) ? line([x, bottom(box)], h) : [[x, h]];
  }
  if (form === "signs") return undefined;
  const y = centreY(box);
  const x = plan.corner ? w / 2 : right(box) + COLUMN_LINE;
  return line([box.x < x ? right(box) : box.x, y], y, x, 0).slice(1);
}
