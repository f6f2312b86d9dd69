/** Read-only YAML view with line-based highlighting of keys and scalars. */
import { clsx } from "clsx";
import { memo, useMemo } from "react";
import type { ReactNode } from "react";
import { own } from "../../../../shared/data/own";
import { text } from "../../../i18n/text";
import { useSlide } from "../../core/session/slide";
import { toYaml } from "../../core/components/to-yaml";
import type { WhatIfHandlers } from "./what-if-handlers";

const LINE = /^(\s*(?:- )?)([A-Za-z0-9_./"-]+:)?(.*)$/s;
const SCALAR = /^\s*(?:-?\d[\d.]*%?|true|false|null)\s*$/;

interface LineProps {
  readonly line: string;
  /** Opens "What if" for this field. */
  readonly onWhatIf?: (() => void) | undefined;
}

const Line = memo(function Line({ line, onWhatIf }: LineProps): ReactNode {
  const [, indent = "", key = "", rest = ""] = LINE.exec(line) ?? [];
  // A wrapped value continues to the right of its key.
  const hang = `min(${indent.length + 2}ch, 12em)`;
  return (
    <span
      className="block break-inside-avoid"
      style={{ paddingLeft: hang, textIndent: `calc(-1 * ${hang})` }}
    >
      {indent}
      <span className="text-pull">{key}</span>
      {onWhatIf ? (
        <>
          {" "}
          <button
            type="button"
            className="indent-0 text-gold underline decoration-dotted underline-offset-3"
            title={text.top.whatIf}
            onClick={onWhatIf}
          >
            {rest.trim()}
          </button>
        </>
      ) : SCALAR.test(rest) ? (
        <span className="text-gold">{rest}</span>
      ) : (
        rest
      )}
      {"\n"}
    </span>
  );
});

/** Hides `managedFields`, as kubectl does. */
function withoutManagedFields(object: unknown): unknown {
  if (typeof object !== "object" || object === null || !("metadata" in object)) return object;
  const { metadata } = object;
  if (typeof metadata !== "object" || metadata === null || !("managedFields" in metadata)) return object;
  const { managedFields: _managers, ...shown } = metadata;
  return { ...object, metadata: shown };
}

/** Scrolls only the inspector's panel, unlike `scrollIntoView`, which would also move the page. */
function scrollToTop(anchor: HTMLElement | null): void {
  const panel = anchor?.offsetParent;
  if (panel) panel.scrollTop = anchor.offsetTop;
}

/** The rows that the inspector shows on a slide. */
const SLIDE_ROWS = 20;

/** In two columns, if there is room. `aside.css` then gives the inspector the whole slide. */
function Pages({ lines }: { readonly lines: readonly ReactNode[] }): ReactNode {
  const size = 2 * SLIDE_ROWS;
  return Array.from({ length: Math.ceil(lines.length / size) }, (_, page) => (
    <span key={page} className="@container block" data-yaml-page>
      <span className="block border-line @min-[60em]:mb-1 @min-[60em]:columns-2 @min-[60em]:border-b @min-[60em]:pb-1">
        {lines.slice(page * size, (page + 1) * size)}
      </span>
    </span>
  ));
}

interface YamlViewProps {
  readonly object: unknown;
  readonly label: string;
  readonly whatIfHandlers: WhatIfHandlers;
}

export function YamlView({ object, label, whatIfHandlers }: YamlViewProps): ReactNode {
  const yaml = useMemo(() => toYaml(withoutManagedFields(object)), [object]);
  const lines = yaml.trimEnd().split("\n");
  const isOnSlide = useSlide(({ slide }) => slide !== null);
  const opening = isOnSlide ? lines.indexOf("spec:") : -1;
  // Status fields are not settings, so they get no "What if" button.
  const status = lines.indexOf("status:");
  const handlerOf = (line: string, number: number): (() => void) | undefined =>
    status >= 0 && number > status
      ? undefined
      : own(whatIfHandlers, LINE.exec(line)?.[2]?.slice(0, -1) ?? "");
  const drawn = lines.map((line, number) => (
    <Line key={number} line={line} onWhatIf={handlerOf(line, number)} />
  ));
  const [before, rest] = [drawn.slice(0, Math.max(0, opening)), drawn.slice(Math.max(0, opening))];
  const isLong = isOnSlide && rest.length > SLIDE_ROWS;
  return (
    <pre
      translate="no"
      className={clsx(
        "mono text-xs/[1.45] font-normal whitespace-pre-wrap wrap-anywhere",
        // The inspector is enlarged while presenting, which the zoom takes back. The anchor keeps the panel's units.
        "min-[900px]:in-data-slide:text-slide-sm/[1.2] min-[900px]:in-data-slide:*:not-empty:[zoom:0.61]",
      )}
      aria-label={label}
      data-yaml
    >
      {before}
      {opening >= 0 && <span ref={scrollToTop} className="block" />}
      {isLong ? <Pages lines={rest} /> : rest}
    </pre>
  );
}
