/** Fits a picture into the space that its parent gives it, on any screen. */
import { clsx } from "clsx";
import { useLayoutEffect, useRef, useState, type ComponentProps, type ReactNode } from "react";
import { deepEqual } from "../../../../../shared/data/deep-equal";
import { useCluster } from "../../../core/scene/cluster-store";
import { chooseFit, type Fit, type Form } from "./forms";
import { useSubjectInView } from "./use-subject-in-view";

interface FrameProps<Name extends string> extends Omit<ComponentProps<"div">, "children"> {
  /** The preferred one first. A form whose height is a function must keep its identity until its content changes. */
  readonly forms: readonly Form<Name>[];
  /** A measured picture's font only falls, so that its parts keep their places, until this or the frame changes. */
  readonly subject?: string;
  /** CSS lays out elements in em, by `data-form`. A function computes its own layout for the fit. */
  readonly children: ReactNode | ((fit: Fit<Name>) => ReactNode);
}

/** Gives the picture its form, font and size. A frame that is inert cannot scroll, so it shrinks its picture. */
function applyFit<Name extends string>(
  frame: HTMLElement,
  picture: HTMLElement,
  forms: readonly Form<Name>[],
  limit: number | undefined,
): Fit<Name> | undefined {
  const size = { w: frame.clientWidth, h: frame.offsetHeight };
  if (size.w * size.h === 0) return undefined;
  const { scrollTop } = frame;
  const setUp = (form: string, font: number, w: number, h = 0, scale = 1): void => {
    const style = {
      fontSize: `${font}px`,
      width: `${w}px`,
      minHeight: `${h}px`,
      scale: scale < 1 ? scale : "",
    };
    Object.assign(picture.style, style);
    if (picture.dataset["form"] !== form) picture.dataset["form"] = form;
  };
  const base = Number.parseFloat(getComputedStyle(frame).fontSize);
  const measure = ({ name }: Form, font: number, w: number): number => {
    setUp(name, font, w);
    // Text that cannot wrap makes the picture too wide, which counts like being too high.
    return picture.scrollWidth > w + 1 ? Math.max(size.h + 1, picture.offsetHeight) : picture.offsetHeight;
  };
  const chosen = chooseFit(forms, size, base, measure, limit);
  if (!chosen) return undefined;
  const scale = frame.closest("[inert]") ? chosen.share : 1;
  const fit =
    scale < 1 ? { ...chosen, w: Math.floor(size.w / scale), h: Math.floor(size.h / scale) } : chosen;
  // A measured picture must be able to get lower again.
  const isMeasured = forms.find(({ name }) => name === fit.form)?.h === undefined;
  setUp(fit.form, fit.font, fit.w, isMeasured && scale === 1 ? size.h : fit.h, scale);
  frame.toggleAttribute("data-scrolls", scale === 1 && fit.share < 1);
  frame.scrollTop = scrollTop;
  return fit;
}

export function Frame<Name extends string>(props: FrameProps<Name>): ReactNode {
  const { forms, subject, children, className, ...rest } = props;
  const frameRef = useRef<HTMLDivElement>(null);
  const [fit, setFit] = useState<Fit<Name>>();
  const session = useCluster((state) => state.session);
  const isComputed = typeof children === "function";
  // Forms are usually written in place, so they are compared by their content.
  const [stable, keep] = useState(forms);
  const isSame = (form: Form, at: number): boolean =>
    form.h === stable[at]?.h && deepEqual({ ...form, h: 0 }, { ...stable[at], h: 0 });
  if (forms.length !== stable.length || !forms.every(isSame)) keep(forms);
  useLayoutEffect(() => {
    const [frame, picture] = [frameRef.current, frameRef.current?.firstElementChild];
    if (!frame || !(picture instanceof HTMLElement)) return undefined;
    let [sizes, font, request]: [readonly number[], number | undefined, number] = [[], undefined, 0];
    const sizesNow = (): number[] => [
      frame.clientWidth,
      frame.offsetHeight,
      isComputed ? 0 : picture.offsetHeight,
    ];
    const update = (): void => {
      const now = sizesNow();
      if (deepEqual(now, sizes)) return;
      const isResized = now[0] !== sizes[0] || now[1] !== sizes[1];
      const first = applyFit(frame, picture, stable, isResized ? undefined : font);
      // A scroll bar may have come or gone.
      const next = frame.clientWidth === now[0] ? first : applyFit(frame, picture, stable, first?.font);
      [sizes, font] = [sizesNow(), next?.font];
      if (isComputed && next) setFit((before) => (deepEqual(before, next) ? before : next));
    };
    update();
    // A change of size within an observer's callback would be reported as a loop.
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(request);
      request = requestAnimationFrame(update);
    });
    for (const part of [frame, picture]) observer.observe(part);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(request);
    };
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- a new subject or cluster refits
  }, [stable, subject, session, isComputed]);
  useSubjectInView(frameRef);
  return (
    <div ref={frameRef} className="picture-frame">
      <div className={clsx("picture-content", className)} {...rest}>
        {typeof children === "function" ? fit && children(fit) : children}
      </div>
    </div>
  );
}
