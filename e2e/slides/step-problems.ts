/** Judges the displayed step of a slide, on any screen. Covered text is found by `fixtures/covered-text.ts`. */

export type Rule =
  | "picture"
  | "font"
  | "clipped"
  | "covered"
  | "subject"
  | "code"
  | "arrow"
  | "control"
  | "name"
  | "pods"
  | "error";

export interface Problem {
  readonly rule: Rule;
  readonly text: string;
}

export interface Verdict {
  readonly problems: readonly Problem[];
  /** The number of arrows that belong to the step or to the objects, unlike the map's permanent wires. */
  readonly arrows: number;
}

export interface Expectation {
  readonly isProjector: boolean;
  /** Selectors for the subjects of a generated caption. */
  readonly subjects: readonly string[];
}

/** Runs in the page, so it can use nothing outside itself. An ellipsis counts as shortened, not as clipped. */
export function judgeStep({ isProjector, subjects }: Expectation): Verdict {
  /** The map keeps its own sizes, of which the smallest is 16 px. */
  const MIN_FONT = { projector: 18, map: 16, device: 12 };
  const MIN_SHARE = 0.6;
  const MIN_HEIGHT = 150;
  const TOLERANCE = 2;
  const problems = new Map<string, Problem>();
  const report = (rule: Rule, text: string): void => void problems.set(text, { rule, text });
  // `sr-only` may also apply to only one form of a picture.
  const isOnlySpoken = (one: Element | null): boolean =>
    one !== null && (getComputedStyle(one).clipPath === "inset(50%)" || isOnlySpoken(one.parentElement));
  const all = (selector: string, root: ParentNode = document): Element[] =>
    [...root.querySelectorAll(selector)].filter(
      (one) =>
        one.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
        !isOnlySpoken(one) &&
        !one.closest(".sr-only, .react-flow__attribution, .view-bar, .slide-workload"),
    );
  const nameOf = (one: Element): string => `"${(one.ariaLabel ?? one.textContent).trim().slice(0, 30)}"`;
  const boxOf = (one: Element | Range): DOMRect => one.getBoundingClientRect();
  const isBox = (one: Element): boolean => {
    const { backgroundColor, backgroundImage, borderTopWidth } = getComputedStyle(one);
    return backgroundColor !== "rgba(0, 0, 0, 0)" || backgroundImage !== "none" || borderTopWidth !== "0px";
  };

  /** @param mayScroll a device's frame may scroll, and so may its code and its text */
  function isCut(inner: DOMRect, from: Element | null, slack: number, mayScroll: boolean): boolean {
    let box = inner;
    for (let frame = from; frame; frame = frame.parentElement) {
      const { textOverflow, webkitLineClamp, overflowX, overflowY, display } = getComputedStyle(frame);
      const outer = boxOf(frame);
      if (textOverflow === "ellipsis" || webkitLineClamp !== "none") box = outer;
      if (mayScroll && /auto|scroll/.test(overflowY) && frame.matches(".code-box, [data-slide-body]"))
        return false;
      const isCard = frame.matches(".picture-card, .picture-node, .pod, .box, .slide-picture, main");
      if (display === "contents" || display === "inline") continue;
      if (overflowX === "visible" && overflowY === "visible" && !isCard) continue;
      if (Math.max(outer.left - box.left, box.right - outer.right) > TOLERANCE) return true;
      if (mayScroll && /auto|scroll/.test(overflowY)) return false;
      if (Math.max(outer.top - box.top, box.bottom - outer.bottom) > slack) return true;
    }
    return false;
  }
  const isInView = (one: Element): boolean => {
    const { x, y, width, height } = boxOf(one);
    const core = new DOMRect(x + width / 2, y + Math.min(height / 2, 24), 0, 0);
    return width > 0 && !isCut(core, one.parentElement, 0, false);
  };

  /** The factor by which transforms, zoom and view boxes change the height of an element's letters. */
  function scaleOf(one: Element | null): number {
    if (!one) return 1;
    const ofSvg = one instanceof SVGGraphicsElement && one.getScreenCTM();
    if (ofSvg) return Math.hypot(ofSvg.c, ofSvg.d);
    const { transform, scale, zoom } = getComputedStyle(one);
    const { c, d } = new DOMMatrix(transform);
    const [across = 1, down = across] = scale === "none" ? [] : scale.split(" ").map(Number);
    return Math.hypot(c, d) * Math.abs(down) * Number(zoom) * scaleOf(one.parentElement);
  }

  /** @returns the boxes of the element's own text */
  function checkText(one: Element): DOMRect[] {
    const texts = [...one.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE);
    return texts.flatMap((node) => {
      const [range, words] = [new Range(), node.textContent?.trim().slice(0, 30)];
      range.selectNode(node);
      const box = boxOf(range);
      if (!words || box.width === 0) return [];
      // Optional words of the map wrap out of sight.
      const optional = one.closest(
        ".pod-notes, .outside, .frame-title, .named:has(.etcd-value), .failure-notice",
      );
      if (optional && box.top >= boxOf(optional).bottom - TOLERANCE) return [];
      const font = Number.parseFloat(getComputedStyle(one).fontSize) * scaleOf(one);
      const min = MIN_FONT[!isProjector ? "device" : one.closest(".machines") ? "map" : "projector"];
      if (font < min - 0.2) report("font", `"${words}" has ${font.toFixed(1)} px`);
      // A line's box is higher than its letters.
      if (isCut(box, one, font / 4, !isProjector)) report("clipped", `"${words}" is clipped`);
      return box;
    });
  }

  function checkPicture(frame: Element, boxes: readonly DOMRect[]): void {
    const { width, height } = boxOf(frame);
    const span = (from: "left" | "top", to: "right" | "bottom"): number =>
      Math.max(...boxes.map((box) => box[to])) - Math.min(...boxes.map((box) => box[from]));
    const [across, down] = [span("left", "right") / width, span("top", "bottom") / height];
    if (boxes.length === 0 || height < MIN_HEIGHT)
      return report("picture", "the picture is blank, or too low");
    if ((height > width ? down : Math.max(across, down)) < MIN_SHARE)
      report(
        "picture",
        `the picture uses ${Math.round(100 * across)} × ${Math.round(100 * down)} % of its frame`,
      );
    if (down > 1 / MIN_SHARE) report("picture", `only ${Math.round(100 / down)} % of the picture is in view`);
  }

  function checkArrow(path: SVGPathElement, ends: readonly DOMRect[]): void {
    const { x, y } = path
      .getPointAtLength(path.getTotalLength())
      .matrixTransform(path.getScreenCTM() ?? undefined);
    const reach = 1.2 * Number.parseFloat(getComputedStyle(path).fontSize);
    // An arrow ends at the edge of a box, and not somewhere on its surface.
    const isAtEdge = ({ left, right, top, bottom }: DOMRect): boolean =>
      Math.abs(Math.max(left - x, x - right, top - y, y - bottom)) <= reach;
    const meaning = path.parentElement?.getAttribute("data-arrow");
    if (!ends.some(isAtEdge)) report("arrow", `an arrow (${meaning}) ends on nothing`);
  }

  function checkControl(control: Element): void {
    const { x, y, width, height } = boxOf(control);
    const button = control.querySelector(":scope > button") ?? control;
    if (isCut(boxOf(control), control.parentElement, 0, false)) return;
    for (const share of [0.15, 0.5, 0.85]) {
      const hit = document.elementFromPoint(x + width * share, y + height / 2);
      // A stopped component's Start button lies on it.
      if (!button.contains(hit) && !hit?.closest(".slot-start"))
        report("control", `a part of ${nameOf(control)} does not respond`);
    }
  }

  const isCodeOnly = all("[data-replaces-picture]").length > 0;
  const [frame] = isCodeOnly ? [] : all("[data-slide] .stage-grid:not(:has([data-slide-body]))");
  const words = "[data-slide-caption], [data-slide-title], [data-slide-code], [data-slide-body]";
  for (const one of all(`:is(${words}), :is(${words}) *`)) checkText(one);
  const changed = all("[data-slide-code] :is([data-changed], mark)");
  if (changed.length > 0 && !changed.some(isInView)) report("code", "no marked line of the code is in view");
  for (const control of all("[data-slide] :is(.stage-grid button, li:has(> button)):not([inert] *)"))
    checkControl(control);
  if (!frame) {
    if (!isCodeOnly && all("[data-slide-body]").length === 0) report("picture", "there is no picture");
    if (isCodeOnly && document.querySelector("[data-undrawn-targets]"))
      report("subject", "the code replaces the picture that the step points at");
    return { problems: [...problems.values()], arrows: 0 };
  }
  const drawn = all("*", frame);
  const texts = drawn.flatMap(checkText);
  const isPart = (one: Element): boolean => isBox(one) && !one.querySelector(".react-flow, .picture-frame");
  const parts = drawn.filter((one) => one instanceof HTMLElement && !one.matches(".stage") && isPart(one));
  const boxes = [...texts, ...parts.map(boxOf)].filter(({ width, height }) => width * height > 0);
  checkPicture(frame, boxes);
  const arrows = all(
    "[data-arrow]:not([data-arrow=idle], [data-arrow=former], .wire) > path:first-child",
    frame,
  );
  for (const path of arrows) if (path instanceof SVGPathElement) checkArrow(path, boxes);
  for (const subject of subjects)
    if (all(subject, frame).length === 0) report("subject", `the caption's subject ${subject} is not drawn`);
  const marked = all("[data-lit], [data-acting], [data-pointed], [aria-current=step]", frame);
  if ((subjects.length > 0 || marked.length > 0) && !marked.some(isInView))
    report("subject", "no subject is marked and in view");
  const undrawn = document.querySelector("[data-undrawn-targets]")?.getAttribute("data-undrawn-targets");
  if (undrawn) report("subject", `not drawn: ${undrawn}`);
  return { problems: [...problems.values()], arrows: arrows.length };
}
