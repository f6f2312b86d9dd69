import type { ReactNode } from "react";

const TAIL = 5;

/** A name that is too long loses its middle: its end tells it from its neighbours. */
export function ObjectName({ name }: { readonly name: string }): ReactNode {
  return (
    <b className="object-name">
      <span>{name.slice(0, -TAIL)}</span>
      {name.slice(-TAIL)}
    </b>
  );
}
