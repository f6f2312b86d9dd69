/** The panel beside a slide's picture: fields of live objects, or a command and its output. */
import { useLayoutEffect, useRef, useState, type ReactNode } from "react";
import type { Slide, SlideCode as Code } from "../../../../shared/contracts/slides";
import { slideMessages } from "../../../i18n/slide";
import { narrowTable } from "../../core/components/command-output";
import { Loading } from "../../core/components/loading";
import { styleVars } from "../../core/components/style-vars";
import { useSizeInEm } from "../../core/hooks/use-size";
import { useSlide } from "../../core/session/slide";
import { fitLines, MAX_FONT, panelWidth, type CodeLine } from "./code-layout";
import { useExcerpts } from "./use-excerpts";
import "./content.css";

/** A stacked panel scrolls, and shows at most this many lines. */
const MAX_STACKED_LINES = 100;

export interface SlideCodeProps {
  /** The panel lies above the picture. */
  readonly isStacked: boolean;
  /** The cluster is not yet at the slide's step. */
  readonly isLoading?: boolean;
}

interface PanelProps extends SlideCodeProps {
  readonly kind: Code["kind"];
  readonly lines: readonly CodeLine[];
}

const Line = ({ text, role, isChanged, isSticky }: CodeLine): ReactNode => (
  <>
    {isChanged && <span className="sr-only select-none">{slideMessages().changed} </span>}
    <span
      data-line={role ?? ""}
      data-changed={isChanged}
      className={isSticky ? "sticky -top-1.5 bg-(--zone)" : undefined}
    >{`${text}\n`}</span>
  </>
);

function Panel({ kind, lines, isStacked, isLoading }: PanelProps): ReactNode {
  const words = slideMessages();
  const ref = useRef<HTMLDivElement>(null);
  const size = useSizeInEm(ref);
  // The picture keeps its size while the next lines load.
  const [width, setWidth] = useState(() => panelWidth(lines));
  if (!isLoading && width !== panelWidth(lines)) setWidth(panelWidth(lines));
  const { font, count } =
    size && !isStacked
      ? fitLines(lines, { width: size.width * MAX_FONT, height: size.height * MAX_FONT })
      : { font: MAX_FONT, count: MAX_STACKED_LINES };
  const firstChange = lines.findIndex(({ isChanged }) => isChanged);
  useLayoutEffect(() => {
    const line = firstChange < 0 ? null : ref.current?.querySelector<HTMLElement>("[data-changed]");
    if (line && size) ref.current?.scrollTo(0, line.offsetTop - ref.current.clientHeight / 2);
  }, [firstChange, size]);
  return (
    <div
      ref={ref}
      role="group"
      aria-label={words[kind]}
      tabIndex={0}
      data-slide-code={kind}
      data-width={isStacked ? undefined : width}
    >
      <pre translate="no" style={styleVars({ "--fit": font / MAX_FONT })}>
        {lines.slice(0, count).map((line, at) => (
          <Line key={at} {...line} />
        ))}
        {count < lines.length && <Line text={words.moreLines(lines.length - count)} role="note" />}
      </pre>
      {isLoading && <Loading />}
    </div>
  );
}

function Excerpts(
  props: SlideCodeProps & { readonly slide: Slide; readonly code: Extract<Code, { kind: "yaml" }> },
): ReactNode {
  const lines = useExcerpts(props.code, props.slide, props.isLoading === true);
  return <Panel kind="yaml" lines={lines ?? []} isStacked={props.isStacked} isLoading={!lines} />;
}

function outputLines(output: string | null): readonly CodeLine[] {
  if (output === null) return [];
  const table = narrowTable(output.replaceAll("\t", "  "));
  return table === ""
    ? [{ text: slideMessages().noOutput, role: "note" }]
    : table.split("\n").map((text) => ({ text }));
}

export function SlideCode(props: SlideCodeProps): ReactNode {
  const slide = useSlide((state) => (state.slide?.code && !state.slide.body ? state.slide : null));
  if (!slide?.code) return null;
  if (slide.code.kind === "yaml") return <Excerpts {...props} slide={slide} code={slide.code} />;
  const { line, output } = slide.code;
  const lines = [{ text: `$ ${line}`, role: "command" } as const, ...outputLines(output)];
  return <Panel kind="command" lines={lines} isStacked={props.isStacked} isLoading={output === null} />;
}
