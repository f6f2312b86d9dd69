/** Draws code in the columns and pages of its layout, inside a box that scrolls from page to page. */
import { useLayoutEffect, useState, type MouseEvent, type ReactNode, type RefObject } from "react";
import { slideMessages } from "../../../i18n/slide";
import { MarkedText } from "../../core/components/marked-text";
import { styleVars } from "../../core/components/style-vars";
import { hangOf, indentOf, PANEL_FONT, type CodeArea, type CodeLayout, type CodeLine } from "./code-layout";
import "./code.css";

/** More lines than these take too long to draw, and are only counted. */
const MAX_LINES = 1000;

export const withinLimit = (lines: readonly CodeLine[]): readonly CodeLine[] =>
  lines.length <= MAX_LINES
    ? lines
    : [
        ...lines.slice(0, MAX_LINES),
        { text: slideMessages().moreLines(lines.length - MAX_LINES), role: "note" },
      ];

/** The layout of code that scrolls freely, or whose box is not measured yet. */
export const unbroken = (lines: readonly CodeLine[]): CodeLayout => ({
  font: PANEL_FONT,
  leading: 1.45,
  pages: [[lines]],
});

/** The box's last size while it was visible, in the pixels of a slide. */
export function useCodeArea(ref: RefObject<HTMLElement | null>): CodeArea | undefined {
  const [area, setArea] = useState<CodeArea>();
  useLayoutEffect(() => {
    const { current: box } = ref;
    if (!box) return;
    const observer = new ResizeObserver(([entry]) => {
      const { inlineSize, blockSize } = entry?.borderBoxSize[0] ?? { inlineSize: 0, blockSize: 0 };
      const style = getComputedStyle(box);
      const unit = Number.parseFloat(style.fontSize) / PANEL_FONT;
      const minFont = (Number.parseFloat(style.getPropertyValue("--min-font")) || 0) / unit;
      if (inlineSize > 0) setArea({ width: inlineSize / unit, height: blockSize / unit, minFont });
    });
    observer.observe(box);
    return () => observer.disconnect();
  }, [ref]);
  return area;
}

/** A browser would break a flag after its hyphen. */
const withWholeFlags = (command: string): ReactNode =>
  command.split(/(?<= )(--?[\w-]{1,18})/).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      <span key={at} className="whitespace-nowrap">
        {part}
      </span>
    ),
  );

const textOf = ({ text, runs, role }: CodeLine): ReactNode =>
  runs ? <MarkedText runs={runs} /> : role === "command" ? withWholeFlags(text) : text;

const Line = (line: CodeLine): ReactNode => (
  <>
    {line.isChanged && <span className="sr-only select-none">{slideMessages().changed} </span>}
    <span
      data-line={line.role ?? ""}
      data-changed={line.isChanged}
      data-requested={line.isSelected}
      data-wraps-words={line.runs && true}
      className={line.isSticky ? "sticky -top-1.5 bg-(--zone)" : undefined}
      style={styleVars({ "--indent": `${indentOf(line)}ch`, "--hang": `${hangOf(line)}ch` })}
    >
      {textOf(line)}
      {"\n"}
    </span>
  </>
);

function showNextPage({ currentTarget }: MouseEvent<HTMLElement>): void {
  const box = currentTarget.closest<HTMLElement>(".code-box");
  box?.scrollBy(0, box.clientHeight);
  const next = currentTarget.closest("[data-code-page]")?.nextElementSibling?.querySelector("button");
  (next ?? box)?.focus({ preventScroll: true });
}

/** Its parent has the class `code-box`. */
export function CodePages({ font, leading, pages }: CodeLayout): ReactNode {
  const counts = pages.map((columns) => columns.flat().length);
  const style = styleVars({ "--fit": font / PANEL_FONT, "--leading": leading });
  return pages.map((columns, page) => (
    <div key={page} data-code-page={columns.length} style={style}>
      {columns.map((lines, column) => (
        <pre key={column} translate="no">
          {lines.map((line, at) => (
            <Line key={at} {...line} />
          ))}
          {page < pages.length - 1 && column === columns.length - 1 && (
            <button type="button" title={slideMessages().nextLines} data-more-lines onClick={showNextPage}>
              {slideMessages().moreLines(counts.slice(page + 1).reduce((sum, count) => sum + count))}
            </button>
          )}
        </pre>
      ))}
    </div>
  ));
}
