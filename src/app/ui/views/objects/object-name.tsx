import type { ReactNode } from "react";

const TAIL = 5;
/** The character width in em. */
const CHAR_WIDTH = 0.6;

/** Shrinks a long name, then truncates it in the middle, because its suffix distinguishes it. */
export function ObjectName({ name }: { readonly name: string }): ReactNode {
  return (
    <b
      className="object-name"
      style={{ fontSize: `clamp(1em, (100cqw - var(--inset, 22px)) / ${name.length * CHAR_WIDTH}, 1.25em)` }}
    >
      <span>{name.slice(0, -TAIL)}</span>
      {name.slice(-TAIL)}
    </b>
  );
}
