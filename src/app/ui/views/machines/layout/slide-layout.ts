/** Enlarges the map on a slide that needs only a few machines. */
import { stageLayout, type LayoutInput, type StageLayout } from "./layout";

const ENLARGEMENT = 1.4;
const MAX_ENLARGED_WORKERS = 3;

/** With `isUserRequest`, the control plane takes no part, and lies above the visible area. */
export function slideLayout(input: LayoutInput, isUserRequest: boolean): StageLayout {
  const { area, masters, zones, podsOnMasters } = input;
  const count = zones.flatMap(({ workers }) => workers).length;
  const enlarged = (h: number): StageLayout =>
    stageLayout({ ...input, area: { ...area, h }, zoom: input.zoom * ENLARGEMENT });
  if (masters.length + count === 1) return enlarged(area.h);
  if (!isUserRequest || podsOnMasters || count > MAX_ENLARGED_WORKERS) return stageLayout(input);
  const { frames, zoom } = enlarged(2 * area.h);
  const croppedTop = frames.workers.y * zoom;
  return { ...enlarged(area.h + croppedTop), croppedTop };
}
