/** A copy of a part of the page that looks as it does at this instant, given the page's styles and window. */

type Styled = HTMLElement | SVGElement;

// A clone is of the class of its original, which the DOM's types do not say.
const clone = <T extends Node>(node: T, deep: boolean): T => node.cloneNode(deep) as T;

const elementsOf = (root: HTMLElement): readonly Styled[] => [root, ...root.querySelectorAll<Styled>("*")];

const declarations = (style: CSSStyleDeclaration, names: Iterable<string>): string =>
  Array.from(names, (name) => `${name}:${style.getPropertyValue(name)}!important`).join(";");

/** In a copy each animation would stand at its beginning. These rules put it where it is now. */
function stillRules(root: HTMLElement, copies: ReadonlyMap<Element, Styled | undefined>): string {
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

/** What markup does not say: drawings, and what was entered. */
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

/** A copy cannot be scrolled: what is in it is moved instead. */
function copyScroll({ scrollLeft, scrollTop }: Element, to: Styled): void {
  if (scrollLeft === 0 && scrollTop === 0) return;
  for (const child of to.querySelectorAll<Styled>(":scope > *"))
    child.style.translate = `${-scrollLeft}px ${-scrollTop}px`;
}

/** It stands at its place in the window, inside empty copies of its ancestors: styles select by these. */
export function stillCopy(element: HTMLElement): HTMLElement {
  let copy = clone(element, true);
  const copied = elementsOf(copy);
  const copies = new Map(elementsOf(element).map((from, i) => [from, copied[i]]));
  const style = document.createElement("style");
  style.textContent = stillRules(element, copies);
  for (const [from, to] of copies) {
    if (to === undefined) continue;
    copyState(from, to);
    copyScroll(from, to);
    // An image would draw scrollbars also where the screen has none.
    if (
      from instanceof HTMLElement &&
      from.scrollHeight + from.scrollWidth > from.offsetHeight + from.offsetWidth
    )
      to.style.scrollbarWidth = "none";
  }
  const { x, y, width, height } = element.getBoundingClientRect();
  copy.style.cssText += `;position:absolute;margin:0;left:${x}px;top:${y}px;width:${width}px;height:${height}px`;
  for (let above = element.parentElement; above !== null; above = above.parentElement) {
    const around = clone(above, false);
    around.style.display = "contents";
    around.append(copy);
    copy = around;
  }
  copy.prepend(style);
  return copy;
}
