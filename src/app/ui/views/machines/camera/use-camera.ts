/** Keeps the whole cluster in view until the user pans or zooms, or a link sets the camera. */
import { useReactFlow, useViewportStore } from "@xyflow/react";
import type { OnMove } from "@xyflow/react";
import { useEffect, useRef } from "react";
import { takeCamera, useUi, type Camera } from "../../../core/settings/ui-store";
import { cameraInLink, cameraOnStage } from "../layout/camera";
import type { StageLayout } from "../layout/layout";

export function useCamera(layout: StageLayout): Readonly<Record<"onMove" | "onMoveEnd", OnMove>> {
  const { setViewport } = useReactFlow();
  const w = useViewportStore((state) => state.width);
  const h = useViewportStore((state) => state.height);
  const owns = useUi((state) => state.ownsCamera);
  const camera = useUi((state) => state.camera);
  /** The viewport is already at this position, so it is not applied again. */
  const lastUserCamera = useRef<Camera>(null);
  useEffect(() => {
    if (!owns) void setViewport({ x: 0, y: 0, zoom: layout.zoom });
    if (!camera || camera === lastUserCamera.current) return;
    const { x, y, zoom } = cameraOnStage(layout, camera);
    void setViewport({ x: w / 2 - x * zoom, y: h / 2 - y * zoom, zoom });
  }, [owns, camera, layout, w, h, setViewport]);
  // Until a wheel gesture times out, React Flow reports its last event with our own moves too.
  const lastEvent = useRef<Event>(null);
  const onMove: OnMove = (event) => {
    if (event && event !== lastEvent.current) takeCamera(null);
    lastEvent.current = event;
  };
  const onMoveEnd: OnMove = (event, { x, y, zoom }) => {
    if (!event || !useUi.getState().ownsCamera) return;
    lastUserCamera.current = cameraInLink(layout, { x: (w / 2 - x) / zoom, y: (h / 2 - y) / zoom, zoom });
    takeCamera(lastUserCamera.current);
  };
  return { onMove, onMoveEnd };
}
