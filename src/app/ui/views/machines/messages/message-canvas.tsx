/**
 * Canvas overlay for messages in flight, and trails of those too fast to see. Remount it with a new key when the
 * theme or scene changes.
 */
import { useStoreApi } from "@xyflow/react";
import { useEffect, useLayoutEffect, useRef } from "react";
import type { ReactNode, RefObject } from "react";
import { useReducedMotion } from "../../../core/hooks/use-media";
import { onMessages } from "../../../core/scene/messages";
import { onPaint, requestPaint } from "../../../core/scene/ticker";
import { useNavigation } from "../../../core/navigation/navigation";
import { useUi } from "../../../core/settings/ui-store";
import type { StageGeometry } from "../wires/routes";
import { ScenePainter } from "./scene-painter";

interface MessageCanvasProps {
  readonly layout: StageGeometry;
  /** The element whose pointer events trigger hover labels. */
  readonly stage: RefObject<HTMLElement | null>;
}

export function MessageCanvas({ layout, stage }: MessageCanvasProps): ReactNode {
  const canvas = useRef<HTMLCanvasElement>(null);
  const flow = useStoreApi();
  const still = useReducedMotion();
  const first = useRef(layout);
  const painting = useRef<ScenePainter>(undefined);
  useLayoutEffect(() => {
    first.current = layout;
    painting.current?.setLayout(layout);
    requestPaint();
  }, [layout]);
  useEffect(() => {
    const element = canvas.current;
    const container = stage.current;
    if (!element || !container) return;
    const painter = new ScenePainter(element, first.current, {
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
    const point = (event: PointerEvent): void => {
      const box = container.getBoundingClientRect();
      if (painter.setPointer(event.clientX - box.left, event.clientY - box.top)) requestPaint();
    };
    container.addEventListener("pointermove", point);
    let last = flow.getState().transform;
    const unsubscribes = [
      onPaint((now, time) => painter.paint(now, time)),
      onMessages(requestPaint),
      flow.subscribe((state) => {
        if (state.transform === last) return;
        last = state.transform;
        requestPaint();
      }),
      useUi.subscribe((state, before) => state.density !== before.density && requestPaint()),
      useNavigation.subscribe((state, before) => state.selected !== before.selected && requestPaint()),
    ];
    return () => {
      observer.disconnect();
      container.removeEventListener("pointermove", point);
      for (const end of unsubscribes) end();
    };
  }, [still, flow, stage]);
  return <canvas ref={canvas} className="pointer-events-none absolute size-0 z-note" aria-hidden />;
}
