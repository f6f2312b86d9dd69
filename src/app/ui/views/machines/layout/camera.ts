/**
 * Converts the camera of a link (`eye=`). Layouts vary by screen, so links use a fixed reference layout. Its
 * dimensions are part of the link format and must never change.
 */
import type { Camera } from "../../../core/settings/ui-store";
import { bottom, rect, right, type Rect } from "../../shared/kit/geometry";
import type { StageLayout } from "./layout";

type Places = ReadonlyMap<string, Rect>;

const LEFT = 128;
const TOP = 320;
const BAND = 946;

/** Cell width and height, row gap, and minimum number of columns. */
function cellOf({ workers, workerMode }: StageLayout): readonly [number, number, number, number] {
  if (workerMode === "rack") return [302, 326, 46, 4];
  return workers.length > 20 ? [141, 90, 28, 6] : [302, 240, 46, 4];
}

function linkMap(layout: StageLayout): Places {
  const { masters, workers } = layout;
  const [w, h, gap, minColumns] = cellOf(layout);
  const fit = (columns: number): number =>
    Math.min(
      1084 / (Math.max(BAND + 20, Math.min(columns, workers.length) * (w + 20)) + LEFT),
      566 / (TOP + Math.ceil(workers.length / columns) * (h + gap) - gap + 6),
    );
  let columns = minColumns;
  for (let more = minColumns + 1; more <= workers.length; more++)
    if (fit(more) > fit(columns)) columns = more;
  const band = columns > minColumns ? columns * (w + 20) : BAND + 20;
  const step = Math.min(440, band / Math.max(3, masters.length));
  const map = new Map<string, Rect>();
  for (const [at, id] of masters.entries())
    map.set(id, rect(LEFT + (band - masters.length * step) / 2 + at * step, 54, step - 20, 200));
  for (const [at, id] of workers.entries())
    map.set(id, rect(LEFT + (at % columns) * (w + 20), TOP + Math.floor(at / columns) * (h + gap), w, h));
  return map;
}

/** Maps a camera between layouts, preserving its position on the nearest machine and that machine's apparent size. */
function transfer(camera: Camera, from: Places, to: Places): Camera {
  const { x, y, zoom } = camera;
  let best = { camera, distance: Infinity };
  for (const [id, a] of from) {
    const b = to.get(id);
    const distance = Math.hypot(Math.max(0, a.x - x, x - right(a)), Math.max(0, a.y - y, y - bottom(a)));
    if (!b || distance >= best.distance) continue;
    const moved = {
      x: b.x + ((x - a.x) * b.w) / a.w,
      y: b.y + ((y - a.y) * b.h) / a.h,
      zoom: (zoom * a.w) / b.w,
    };
    best = { camera: moved, distance };
  }
  return best.camera;
}

export const cameraOnStage = (layout: StageLayout, camera: Camera): Camera =>
  transfer(camera, linkMap(layout), layout.hosts);

export const cameraInLink = (layout: StageLayout, camera: Camera): Camera =>
  transfer(camera, layout.hosts, linkMap(layout));
