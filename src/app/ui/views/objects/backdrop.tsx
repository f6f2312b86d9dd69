/** Draws what lies behind the cards: the headings of the sections, and a frame around each namespace. */
import type { CSSProperties, ReactNode } from "react";
import { objectsMessages } from "../../../i18n/objects";
import type { Rect } from "../shared/kit/geometry";
import type { Board, Heading } from "./board";
import { EM } from "./chip-rows";

/** A narrower heading has no space for its second part. */
const MIN_DETAIL_WIDTH = 280;

export const styleOf = ({ x, y, w, h }: Rect): CSSProperties => ({
  left: `${x / EM}em`,
  top: `${y / EM}em`,
  width: `${w / EM}em`,
  height: `${h / EM}em`,
});

export function Backdrop({ board }: { readonly board: Board }): ReactNode {
  const words = objectsMessages();
  const details: Readonly<Record<Heading["key"], string>> = {
    owning: "ownerReferences",
    finding: words.labels,
    permissions: "RBAC",
    limits: "",
  };
  return (
    <>
      {board.frames.map((frame) => (
        <div
          key={frame.namespace}
          className="objects-frame"
          data-namespace={frame.namespace}
          style={styleOf(frame)}
        >
          <p className="objects-heading">
            <small>{words.namespace}</small> <b>{frame.namespace}</b>
          </p>
          {frame.isEmpty && <small>{words.empty}</small>}
        </div>
      ))}
      {board.headings.map((heading) => (
        <p
          key={`${heading.key} ${heading.x} ${heading.y}`}
          className="objects-heading"
          style={styleOf(heading)}
        >
          <b>{words[heading.key]}</b> {heading.w >= MIN_DETAIL_WIDTH && <small>{details[heading.key]}</small>}
        </p>
      ))}
    </>
  );
}
