/** Clones a DOM subtree so that, with the same styles, it looks as it does at this instant. */
import { resolveViewportUnits } from "./viewport-css";

type Styled = HTMLElement | SVGElement;

// Typed `cloneNode`: the DOM types return a plain `Node`.
const clone = <T extends Node>(node: T, deep: boolean): T => node.cloneNode(deep) as T;

const elementsOf = (root: HTMLElement): readonly Styled[] => [root, ...root.querySelectorAll<Styled>("*")];

const declarations = (style: CSSStyleDeclaration, names: Iterable<string>): string =>
  Array.from(names, (name) => `${name}:${style.getPropertyValue(name)}!important`).join(";");

/** Animations restart in a clone. These CSS rules freeze each at its current values. */
function frozenAnimationRules(root: HTMLElement, copies: ReadonlyMap<Element, Styled | undefined>): string {
  const rules = root.getAnimations({ subtree: true }).map(({ effect }, i) => {
    if (!(effect instanceof KeyframeEffect) || effect.target === null) return "";
    const names = effect
      .getKeyframes()
      .flatMap((frame) => Object.keys(frame))
      .map((name) => name.replaceAll(/[A-Z]/g, "-$&").toLowerCase());
    copies.get(effect.target)?.classList.add(`still-${i}`);
    const now = getComputedStyle(effect.target, effect.pseudoElement);
    return `.still-${i}${effect.pseudoElement ?? ""}{${declarations(now, new Set(names))}}`;
  });
  return `*,::before,::after{animation:none!important;transition:none!important}${rules.join("")}`;
}

/** Copies state that is not in the markup: canvas contents and form values. */
function copyState(from: Element, to: Styled): void {
  if (from instanceof HTMLCanvasElement) {
    const image = new Image();
    const style = getComputedStyle(from);
    image.src = from.toDataURL();
    image.style.cssText = declarations(style, style);
    to.replaceWith(image);
  } else if (from instanceof HTMLOptionElement) to.toggleAttribute("selected", from.selected);
  else if (from instanceof HTMLInputElement) {
    to.setAttribute("value", from.value);
    to.toggleAttribute("checked", from.checked);
  }
}

/** A clone has no scroll position, so translate its children instead. */
function copyScroll({ scrollLeft, scrollTop }: Element, to: Styled): void {
  if (scrollLeft === 0 && scrollTop === 0) return;
  for (const child of to.querySelectorAll<Styled>(":scope > *"))
    child.style.translate = `${-scrollLeft}px ${-scrollTop}px`;
}

/** Positions the clone like the original, inside shallow clones of its ancestors so that selectors still match. */
export function snapshotElement(element: HTMLElement): HTMLElement {
  let copy = clone(element, true);
  const copied = elementsOf(copy);
  const copies = new Map(elementsOf(element).map((from, i) => [from, copied[i]]));
  const style = document.createElement("style");
  style.textContent = frozenAnimationRules(element, copies);
  for (const [from, to] of copies) {
    if (to === undefined) continue;
    const inline = to.getAttribute("style");
    if (inline !== null) to.setAttribute("style", resolveViewportUnits(inline, window));
    copyState(from, to);
    copyScroll(from, to);
    // The image would otherwise show scrollbars that are hidden on screen.
    if (
      from instanceof HTMLElement &&
      from.scrollHeight + from.scrollWidth > from.offsetHeight + from.offsetWidth
    )
      to.style.scrollbarWidth = "none";
  }
  const { x, y, width, height } = element.getBoundingClientRect();
  copy.style.cssText += `;position:absolute;margin:0;left:${x}px;top:${y}px;width:${width}px;height:${height}px`;
  for (let ancestor = element.parentElement; ancestor !== null; ancestor = ancestor.parentElement) {
    const wrapper = clone(ancestor, false);
    wrapper.style.display = "contents";
    wrapper.append(copy);
    copy = wrapper;
  }
  copy.prepend(style);
  return copy;
}
