/** Gives a text slide's long code block the remaining height, and the columns and pages of the code panel. */
import { useRef, type ReactNode } from "react";
import { slideMessages } from "../../../i18n/slide";
import type { TextRenderer } from "../../core/components/markdown";
import { styleVars } from "../../core/components/style-vars";
import { blockHeights, fitLines, isLongBlock, type CodeLine } from "./code-layout";
import { CodePages, unbroken, useCodeArea, withinLimit } from "./code-pages";
import { useSharedPaging } from "./use-shared-paging";

function LongCodeBlock({ lines }: { readonly lines: readonly CodeLine[] }): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  const area = useCodeArea(ref);
  useSharedPaging(ref, area, lines.length);
  const { min, max } = blockHeights(lines);
  return (
    <div
      ref={ref}
      role="group"
      aria-label={slideMessages().code}
      tabIndex={0}
      className="code-box"
      style={styleVars({ "--min-height": min, "--max-height": max })}
      data-code-block
    >
      <CodePages {...(area ? fitLines(lines, area, true) : unbroken(lines))} />
    </div>
  );
}

function renderCode(code: string): ReactNode {
  const lines = withinLimit(code.split("\n").map((line) => ({ text: line.replaceAll("\t", "  ") })));
  return isLongBlock(lines) && <LongCodeBlock key={code} lines={lines} />;
}

/** For the `pens` of `Markdown`. */
export const withLongCode = (): TextRenderer => Object.assign((text: string) => text, { code: renderCode });
