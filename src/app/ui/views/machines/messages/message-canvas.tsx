/** The canvas for the users' traffic. Remount it with a new key when the theme or scene changes. */
import { useReactFlowStoreApi } from "@xyflow/react";
import { useEffect, useLayoutEffect, useRef } from "react";
import type { ReactNode, RefObject } from "react";
import { useReducedMotion } from "../../../core/hooks/use-media";
import { playbackOf, useCluster } from "../../../core/scene/cluster-store";
import { onMessages } from "../../../core/scene/messages";
import { onPaint, requestPaint, requestSlowPaint } from "../../../core/scene/ticker";
import type { StageGeometry } from "../wires/routes";
import { TrafficPainter } from "./traffic-painter";

interface MessageCanvasProps {
  readonly layout: StageGeometry;
  /** The element that the canvas covers. */
  readonly stage: RefObject<HTMLElement | null>;
}

export function MessageCanvas({ layout, stage }: MessageCanvasProps): ReactNode {
  const canvas = useRef<HTMLCanvasElement>(null);
  const flow = useReactFlowStoreApi().viewportStore;
  const still = useReducedMotion();
  const first = useRef(layout);
  const painting = useRef<TrafficPainter>(undefined);
  useLayoutEffect(() => {
    first.current = layout;
    painting.current?.setLayout(layout);
    requestPaint();
  }, [layout]);
  useEffect(() => {
    const element = canvas.current;
    const container = stage.current;
    if (!element || !container) return;
    const painter = new TrafficPainter(element, first.current, {
      still,
      camera: () => flow.getState().transform,
    });
    painting.current = painter;
    const fit = (): void => {
      painter.resize(container.clientWidth, container.clientHeight, devicePixelRatio);
      requestPaint();
    };
    // Also fires for the initial size, after layout.
    const observer = new ResizeObserver(fit);
    observer.observe(container);
    const endRequests = (): void => {
      if (painter.isEmpty) return;
      painter.endRequests();
      requestPaint();
    };
    const unsubscribes = [
      onPaint((now) => {
        painter.paint(now);
        // Requests travel on an idle page too, so they advance only in the frames that the clocks need anyway.
        if (!painter.isEmpty) requestSlowPaint();
        return false;
      }),
      onMessages((sent) => {
        if (!sent) return endRequests();
        painter.add(sent, performance.now());
        if (!playbackOf(useCluster.getState()).playing) painter.endRequests();
        if (!painter.isEmpty) requestSlowPaint();
      }),
      flow.subscribe((state, before) => state.transform !== before.transform && requestPaint()),
      useCluster.subscribe(
        (state, before) => playbackOf(before).playing && !playbackOf(state).playing && endRequests(),
      ),
    ];
    return () => {
      observer.disconnect();
      for (const end of unsubscribes) end();
    };
  }, [still, flow, stage]);
  return <canvas ref={canvas} className="pointer-events-none absolute size-0 z-note" aria-hidden />;
}
