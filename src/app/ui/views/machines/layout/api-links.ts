/** The lines from a card's components to its API server. Their messages follow the same lines. */
import { MASTER_PARTS, PAD, type CardPlan } from "./card-plans";
import { bottom, centreY, crossesRect, line, right, type Point } from "./geometry";

/** Returns the line in the card's coordinates. Icons have none, nor has a kubelet below the control plane. */
export function apiLink({ parts, form, port, w }: CardPlan, name: string): Point[] | undefined {
  const [box, server] = [parts.get(name), parts.get("kube-apiserver")];
  const isLinked = MASTER_PARTS.some((part) => part === name) || (name === "kubelet" && port !== undefined);
  if (!box || !server || box === server || form === "signs" || !isLinked) return undefined;
  const sideways = (from: number, lane: number, to: number): Point[] =>
    line([from, centreY(box)], centreY(box), lane, centreY(server), to).slice(1);
  if (right(box) < server.x) return sideways(right(box), (right(box) + server.x) / 2, server.x);
  if (box.x > right(server)) return sideways(box.x, (box.x + right(server)) / 2, right(server));
  const x = right(box) - (form === "small" ? 9 : 20);
  const direct = box.y < server.y ? line([x, bottom(box)], server.y) : line([x, box.y], bottom(server));
  return [...parts.values()].some((part) => crossesRect(direct, part))
    ? sideways(right(box), Math.min(w - 1, right(server) + PAD / 2), right(server))
    : direct;
}
