import { clsx } from "clsx";
import type { ComponentProps, ElementType, ReactNode } from "react";

/** Props of a component that renders as the element or component in `as`. */
export type StyledProps<T extends ElementType> = { readonly as?: T } & ComponentProps<T>;

/** Monospace text is a name, a command or code, which a browser must not translate. */
const MONOSPACE = /(?:^| )mono(?: |$)/;

/** Creates a component with fixed classes. A caller's classes are added, and must not set the same properties. */
export function styled<Default extends ElementType>(element: Default, ...classes: readonly string[]) {
  return function Styled<T extends ElementType = Default>(props: StyledProps<T>): ReactNode {
    const { as: Element = element, className, ...rest }: StyledProps<ElementType> = props;
    const all = clsx(classes, className);
    return <Element translate={MONOSPACE.test(all) ? "no" : undefined} {...rest} className={all} />;
  };
}
