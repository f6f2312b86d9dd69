/** The path of a volume from its pod's old machine to the new one. */
import type { Highlighted } from "../../../core/settings/ui-store";
import { currentScene } from "../../../core/scene/cluster-store";
import { line, type Point, type Rect } from "../../shared/kit/geometry";
import { slotRect, VOLUME_HEIGHT, type StagePlaces } from "../layout/pod-places";
import type { Hop } from "../wires/discs";

/** The path runs in the free space below the cards. */
const LANE_OFFSET = 6;

interface VolumePath {
  readonly hops: readonly Hop[];
  readonly paths: readonly (readonly Point[])[];
}

function slotBottom(
  layout: StagePlaces,
  { node, slot }: { readonly node: string; readonly slot: number },
): (Hop & { readonly card: Rect }) | undefined {
  const card = layout.hosts.get(node);
  const rect = slotRect(layout, node, slot);
  if (!card) return undefined;
  const { x, y, w, h } = rect ?? { ...card, y: card.y + card.h - 40, h: 40 };
  return { number: 0, x: x + w / 2, y: y + h, card };
}

export function volumeMovePath(layout: StagePlaces, { about }: Highlighted): VolumePath | undefined {
  const volume = about.map((id) => currentScene()?.volumes[id]).find((one) => one?.from !== undefined);
  if (!volume?.from) return undefined;
  const from = slotBottom(layout, volume.from);
  const to = slotBottom(layout, volume);
  if (!from || !to) return undefined;
  const lane = Math.max(from.card.y + from.card.h, to.card.y + to.card.h) + LANE_OFFSET;
  const end = to.y + VOLUME_HEIGHT + 2;
  return {
    paths: [line([from.x, from.y], lane, to.x, end)],
    hops: [
      { number: 1, x: from.x, y: from.y + 10 },
      { number: 2, x: (from.x + to.x) / 2, y: lane },
      { number: 3, x: to.x, y: end + 12 },
    ],
  };
}
