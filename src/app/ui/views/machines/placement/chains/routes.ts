/** Routes the references within each chain, and the line from its pod to the disk that it has mounted. */
import { bottom, centreX, centreY, line } from "../../../shared/kit/geometry";
import type { MeasuredArrow, Measurement } from "../../../shared/kit/measured-arrows";
import { between } from "../../../shared/kit/polyline";
import type { DrawnChain } from "./content";

type Look = Pick<MeasuredArrow, "meaning" | "state" | "order">;

const lookOf = (isGone: boolean, isNew: boolean): Look => {
  if (isGone) return { meaning: "former" };
  return { meaning: "refers", ...(isNew && { state: "current", order: [0, 1] }) };
};

function routeChain(drawn: DrawnChain, row: Element, { parent, boxOf, em }: Measurement): MeasuredArrow[] {
  const { chain, was, changes, formerPods } = drawn;
  const [claim, volume, storage] = ["claim", "volume", "storage"].map((part) =>
    row.querySelector(`[data-part=${part}]`),
  );
  const join = (
    from: Element | null | undefined,
    to: Element | null | undefined,
    look: Look,
  ): MeasuredArrow[] => {
    const [start, end] = [boxOf(from), boxOf(to)];
    return start && end ? [{ points: between(start, end), radius: 0.3, ...look }] : [];
  };
  const isStacked = parent.dataset["form"] === "upright";
  const pods = [...row.querySelectorAll("[data-chain-pod]")];
  const ofPods = (isStacked ? pods.slice(-1) : pods).flatMap((pod) => {
    const uid = pod.getAttribute("data-chain-pod") ?? "";
    const isNew = was ? !was.pods.includes(uid) : changes.claim === "new";
    return join(pod, claim, lookOf(formerPods.includes(uid) || changes.claim === "gone", isNew));
  });
  const isReleased = changes.claim === "gone" || changes.volume === "gone";
  const isNewlyBound = was ? !was.isBound : changes.claim === "new";
  const label = row.querySelector("[data-mount]");
  const [pod, text, disk] = [boxOf(row.querySelector(".chain-pods")), boxOf(label), boxOf(storage)];
  return [
    ...ofPods,
    ...(chain.isBound || isReleased ? join(claim, volume, lookOf(isReleased, isNewlyBound)) : []),
    ...join(
      volume,
      storage,
      lookOf(changes.volume === "gone" || changes.storage === "gone", changes.volume === "new"),
    ),
    ...(pod && text && disk
      ? [
          {
            points: isStacked
              ? line([pod.x, centreY(pod)], centreY(pod), pod.x - 0.6 * em, centreY(disk), disk.x)
              : line([centreX(pod), bottom(pod)], bottom(text), centreX(disk), bottom(disk)),
            meaning: "mounts",
            radius: 0.4,
            "data-storage-line": "mounted",
            ...(label?.hasAttribute("data-new") && { state: "current", order: [0, 1] }),
          } satisfies MeasuredArrow,
        ]
      : []),
  ];
}

export function routeChains(chains: readonly DrawnChain[], measurement: Measurement): MeasuredArrow[] {
  const rows = measurement.parent.querySelectorAll(".chain");
  return chains.flatMap((one, at) => (rows[at] ? routeChain(one, rows[at], measurement) : []));
}
