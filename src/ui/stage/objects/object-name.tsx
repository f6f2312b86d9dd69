import type { ReactNode } from "react";

const TAIL = 5;
/** The width of one, in em. */
const LETTER = 0.6;

/** A name that is too long gets smaller letters, then loses its middle: its end tells it from its neighbours. */
export function ObjectName({ name }: { readonly name: string }): ReactNode {
  return (
    <b
      className="object-name"
      style={{ fontSize: `clamp(1em, (100cqw - var(--inset, 22px)) / ${name.length * LETTER}, 1.25em)` }}
    >
      <span>{name.slice(0, -TAIL)}</span>
      {name.slice(-TAIL)}
    </b>
  );
}
