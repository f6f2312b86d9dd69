/** The queries of the Loops view. */
import type { CaptionView, RequestOf, Scene } from "../../../worker/protocol/protocol";
import type { Highlighted } from "../../core/settings/ui-store";
import { workloadIdOf } from "../shared/focus";

/** How long a change stays marked (µs). */
export const RECENT = 2e6;
/** The recording's first instant after a caption is at most this much later (µs). */
const MAX_RECORDING_LAG = 300_000;

export interface Narrated {
  readonly caption: Highlighted | undefined;
  /** The caption's own time. The page's recording is coarser, and may include the next loop's work. */
  readonly exactTime: number | undefined;
}

export function selectedWorkload(
  scene: Scene | null,
  selectedId: string,
  candidates: readonly string[],
): string | undefined {
  const id = scene ? workloadIdOf(scene, selectedId) : "";
  return scene?.workloads[selectedId] || candidates.includes(id) ? id : undefined;
}

export function recentBeat(scene: Scene | null): CaptionView | undefined {
  const { beat, time = 0 } = scene ?? {};
  return beat && time - (beat.until ?? beat.at) < RECENT ? beat : undefined;
}

export function exactTimeOf(scene: Scene | null, highlighted: Highlighted | undefined): number | undefined {
  if (highlighted?.key === undefined) return highlighted?.resultAt;
  const at = highlighted.until ?? highlighted.at;
  const lag = (scene?.time ?? 0) - at;
  return lag >= 0 && lag < MAX_RECORDING_LAG ? at : undefined;
}

/** The view without a caption, as for a slide's step before. */
export const plainLoopsRequest = (
  scene: Scene | null,
  workload: string,
  at: number | undefined,
): RequestOf<"loops"> => ({ t: "loops", query: { at, workload, usersService: scene?.traffic.service } });

export function loopsRequest(
  scene: Scene | null,
  {
    workload,
    selectedId,
    caption,
    exactTime,
  }: Narrated & Readonly<Record<"workload" | "selectedId", string>>,
  past: number | undefined,
): RequestOf<"loops"> {
  const { query } = plainLoopsRequest(scene, workload, exactTime ?? past ?? scene?.time);
  const narratedIds = [...(caption?.about ?? []), selectedId];
  return { t: "loops", query: { ...query, narratedIds, caption: caption?.key && caption } };
}
