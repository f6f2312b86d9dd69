/** The lines on a card, in its coordinates, which messages and arrows follow. Icons have none to each other. */
import { MIN_LINE_LENGTH, type CardPlan } from "./card-plans";
import { bottom, centreX, centreY, line, right, type Point, type Rect } from "../../shared/kit/geometry";

/** The minimum distance of a line's end from a corner of its box. */
const CORNER = 8;
/** The distance of the two lines in a worker's channel from its middle, as a share of its width. */
const CHANNEL_SHARE = 1 / 6;
/** The distances of the lines of kube-proxy and the kubelet from a column of both. */
const COLUMN_LINES = { "kube-proxy": 8, kubelet: 17 };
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
  if (!box || !server || box === server || form === "signs" || name === "containerd") return undefined;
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
  const isKubelet = name === "kubelet";
  const y = centreY(box);
  if (!plan.corner)
    return line([right(box), y], y, right(box) + COLUMN_LINES[isKubelet ? name : "kube-proxy"], 0).slice(1);
  const edge = isKubelet ? right(box) : box.x;
  return line([edge, y], y, Math.round(w / 2 + 2 * (edge - w / 2) * CHANNEL_SHARE), 0).slice(1);
}
