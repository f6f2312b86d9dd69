/** Overlay for cut mode: a stroke across wires cuts their links. */
import { useReactFlowStoreApi } from "@xyflow/react";
import { useState } from "react";
import type { PointerEvent, ReactNode } from "react";
import { text } from "../../../../i18n/text";
import { Arrow } from "../../shared/kit/arrow";
import { cutAll } from "./cuts";
import type { StageLayout } from "../layout/layout";
import { partitionedBy } from "./wire-paths";
import { useControlWires } from "./use-control-wires";

interface Stroke {
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
}

/** A click within this many pixels hits a wire. */
const HIT_RADIUS = 12;

export function CutLayer({ layout }: { readonly layout: StageLayout }): ReactNode {
  const flow = useReactFlowStoreApi().viewportStore;
  const wires = useControlWires(layout);
  const [stroke, setStroke] = useState<Stroke | null>(null);

  const at = (event: PointerEvent<SVGSVGElement>): readonly [number, number] => {
    const box = event.currentTarget.getBoundingClientRect();
    return [event.clientX - box.left, event.clientY - box.top];
  };
  const start = (event: PointerEvent<SVGSVGElement>): void => {
    const [x, y] = at(event);
    event.currentTarget.setPointerCapture(event.pointerId);
    setStroke({ x0: x, y0: y, x1: x, y1: y });
  };
  const move = (event: PointerEvent<SVGSVGElement>): void => {
    if (!stroke) return;
    const [x, y] = at(event);
    setStroke({ ...stroke, x1: x, y1: y });
  };
  const end = (): void => {
    if (!stroke) return;
    const [dx, dy, zoom] = flow.getState().transform;
    const world = (x: number, y: number): readonly [number, number] => [(x - dx) / zoom, (y - dy) / zoom];
    const parted = (x0: number, y0: number, x1: number, y1: number): ReturnType<typeof partitionedBy> =>
      partitionedBy(wires, world(x0, y0), world(x1, y1));
    const { x0, y0, x1, y1 } = stroke;
    const isClick = Math.hypot(x1 - x0, y1 - y0) < HIT_RADIUS / 2;
    const across = isClick ? parted(x1 - HIT_RADIUS, y1, x1 + HIT_RADIUS, y1) : parted(x0, y0, x1, y1);
    cutAll(across.length > 0 || !isClick ? across : parted(x1, y1 - HIT_RADIUS, x1, y1 + HIT_RADIUS));
    setStroke(null);
  };

  return (
    <>
      <p className="cut-hint" role="status">
        {text.stage.cutHint}
      </p>
      <svg
        className="absolute inset-0 z-float h-full w-full cursor-crosshair touch-none"
        onPointerDown={start}
        onPointerMove={move}
        onPointerUp={end}
        onPointerCancel={() => setStroke(null)}
      >
        {stroke && (
          <Arrow
            points={[
              [stroke.x0, stroke.y0],
              [stroke.x1, stroke.y1],
            ]}
            meaning="idle"
            state="failed"
            end="none"
          />
        )}
      </svg>
    </>
  );
}
