/** Arrows over a picture that CSS lays out. Their parent must be positioned. */
import { useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { deepEqual } from "../../../../../shared/data/deep-equal";
import { Arrow, Arrows, type ArrowProps } from "./arrow";
import { rect, type Rect } from "./geometry";

export interface Measurement {
  readonly parent: HTMLElement;
  /** The parent's font size. */
  readonly em: number;
  /** The box of an element, or of a selector's first match in the parent, if that is drawn. */
  readonly boxOf: (target: Element | string | null | undefined) => Rect | undefined;
}

/** @param onMeasured is called with each element whose box is read */
export function measure(parent: HTMLElement, onMeasured?: (element: Element) => void): Measurement {
  const origin = parent.getBoundingClientRect();
  // A preview scales its picture.
  const scale = origin.width / parent.offsetWidth || 1;
  const boxOf: Measurement["boxOf"] = (target) => {
    const element = typeof target === "string" ? parent.querySelector(target) : target;
    if (!element || element.getClientRects().length === 0) return undefined;
    onMeasured?.(element);
    const { x, y, width, height } = element.getBoundingClientRect();
    const unscaled = (length: number): number => Math.round(length / scale);
    return rect(unscaled(x - origin.x), unscaled(y - origin.y), unscaled(width), unscaled(height));
  };
  return { parent, em: Number.parseFloat(getComputedStyle(parent).fontSize), boxOf };
}

/** Plain data, which may include `data-*` hooks. */
export type MeasuredArrow = Pick<
  ArrowProps,
  "points" | "meaning" | "state" | "end" | "radius" | "label" | "order"
> &
  Readonly<Partial<Record<`data-${string}`, string | undefined>>>;

interface Props {
  /** Called after each render, and whenever the parent or a measured element changes its size. */
  readonly route: (measurement: Measurement) => readonly MeasuredArrow[];
}

export function MeasuredArrows({ route }: Props): ReactNode {
  const svg = useRef<SVGSVGElement>(null);
  const [drawn, setDrawn] = useState<{ readonly arrows: readonly MeasuredArrow[]; readonly em: number }>();
  useLayoutEffect(() => {
    const parent = svg.current?.parentElement;
    if (!parent) return undefined;
    const observed = new Set<Element>([parent]);
    const update = (): void => {
      const measurement = measure(parent, (element) => {
        if (!observed.has(element))
          requestAnimationFrame(() => observed.has(element) && sizes.observe(element));
        observed.add(element);
      });
      const next = { arrows: route(measurement), em: measurement.em };
      setDrawn((before) => (deepEqual(before, next) ? before : next));
    };
    // An observer also reports once at its start. Parts come and go without a render of this component.
    const sizes = new ResizeObserver(update);
    const parts = new MutationObserver((records) => {
      if (records.some(({ target }) => !svg.current?.contains(target))) update();
    });
    sizes.observe(parent);
    parts.observe(parent, { childList: true, subtree: true, attributeFilter: ["data-form", "style"] });
    return () => {
      observed.clear();
      sizes.disconnect();
      parts.disconnect();
    };
  }, [route]);
  return (
    <Arrows ref={svg} em={drawn?.em ?? 16}>
      {drawn?.arrows.map((arrow, at) => (
        <Arrow key={at} {...arrow} />
      ))}
    </Arrows>
  );
}
