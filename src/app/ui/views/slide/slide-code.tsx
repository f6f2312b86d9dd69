/** The panel beside a slide's picture, or in its place: fields of live objects, or a command and its output. */
import { useLayoutEffect, useRef, useState, type ReactNode } from "react";
import type { Slide, SlideCode as Code } from "../../../../shared/contracts/slides";
import { hasMark } from "../../../../shared/text/marked-output";
import { slideMessages } from "../../../i18n/slide";
import { Button } from "../../core/components/button";
import { Loading } from "../../core/components/loading";
import { styleVars } from "../../core/components/style-vars";
import { hasGridPanel, hasLayer } from "../../core/navigation/layers";
import { useNavigation } from "../../core/navigation/navigation";
import { codeViewChosen, useSlide } from "../../core/session/slide";
import {
  fitAbove,
  fitLines,
  hasTable,
  panelHeight,
  panelWidth,
  sideWidth,
  type CodeLine,
} from "./code-layout";
import { CodePages, unbroken, useCodeArea, withinLimit } from "./code-pages";
import { outputLines } from "./output-lines";
import { useAside } from "./use-aside";
import { useExcerpts } from "./use-excerpts";
import { usePanelPlace } from "./use-panel-place";
import { useSharedPaging } from "./use-shared-paging";

/** In pixels of a slide. */
const MIN_COLUMNS_WIDTH = 980;
/** In pixels, after a marked text that a table is scrolled to. */
const MARK_MARGIN = 12;

export interface SlideCodeProps {
  /** The panel lies above the picture. */
  readonly isStacked: boolean;
  /** The cluster is not yet at the slide's step. */
  readonly isLoading?: boolean;
  /** Only the app has these screens, on which the teacher can open other panels. */
  readonly screen?: "projector" | "editor";
}

interface PanelProps extends SlideCodeProps {
  readonly kind: Code["kind"];
  readonly lines: readonly CodeLine[];
  /** The picture could give an answer away, so no button leads to it. */
  readonly isTerminal?: boolean | undefined;
}

/** True if the teacher is working with the picture, so that code may not replace it. */
function useNeedsPicture(screen: SlideCodeProps["screen"]): boolean {
  const isInterrupted = useSlide(({ slide }) => slide?.isInterrupted === true);
  const hasPanel = useNavigation(
    (state) => hasGridPanel(state) || hasLayer(state, "dock") || hasLayer(state, "browser"),
  );
  return isInterrupted || screen === "editor" || (screen === "projector" && hasPanel);
}

/** Shows the first changed line or marked text, or else the start. */
function scrollToChange(box: HTMLElement, line: number, scrolls: boolean): void {
  const first = line < 0 ? null : box.querySelector<HTMLElement>("[data-changed], mark");
  const top = first?.offsetTop ?? 0;
  const right = first?.matches("mark") ? first.offsetLeft + first.offsetWidth + MARK_MARGIN : 0;
  const height = Math.max(1, box.clientHeight);
  box.scrollTo(
    Math.min(right - box.clientWidth, first?.offsetLeft ?? 0),
    scrolls ? top - height / 2 : top - (top % height),
  );
}

function Panel({ kind, lines: allLines, isStacked, isLoading, screen, isTerminal }: PanelProps): ReactNode {
  const words = slideMessages();
  const lines = withinLimit(allLines);
  const ref = useRef<HTMLDivElement>(null);
  const area = useCodeArea(ref);
  const step = useSlide(({ slide }) => slide && `${slide.index}.${slide.step}`);
  const showsPicture = useSlide(({ codeView }) => codeView?.showsPicture === true);
  const needsPicture = useNeedsPicture(screen);
  const beside = isTerminal ? "full" : panelWidth(lines);
  const isFixed = isStacked || screen === "editor";
  const needed = usePanelPlace(ref, lines, beside, { isFixed, isLoading: isLoading === true });
  const isAbove = needed === "strip" || needed === "band";
  const yields =
    needed === "full" ? needsPicture || (showsPicture && !isTerminal) : isAbove && screen === "editor";
  const wanted = yields ? sideWidth(lines) : needed;
  const wantedHeight = area && needed !== "full" ? panelHeight(lines, area.width) : undefined;
  // The picture keeps its size while the next lines load, but a terminal covers it at once.
  const [width, setWidth] = useState(wanted);
  if ((!isLoading || isTerminal) && width !== wanted) setWidth(wanted);
  const [height, setHeight] = useState(wantedHeight);
  if (!isLoading && height !== wantedHeight) setHeight(wantedHeight);
  const isFull = width === "full";
  // A phone in landscape has the width for the projector's columns.
  const scrolls = isStacked && !(isFull && area && area.width >= MIN_COLUMNS_WIDTH);
  const firstChange = lines.findIndex((line) => line.isChanged === true || hasMark(line));
  useLayoutEffect(() => {
    if (ref.current && area && step) scrollToChange(ref.current, firstChange, scrolls);
  }, [firstChange, area, step, scrolls]);
  useSharedPaging(ref, area, lines.length);
  const above = area && width === "band" && beside !== "band" ? fitAbove(lines, area.width) : undefined;
  return (
    <div
      ref={ref}
      role="group"
      aria-label={words[kind]}
      tabIndex={0}
      className="code-box"
      data-slide-code={kind}
      style={height === undefined ? undefined : styleVars({ "--lines-height": height })}
      data-width={scrolls ? undefined : width}
      data-replaces-picture={isFull || undefined}
      data-terminal-step={isTerminal}
      data-table={hasTable(lines) || undefined}
    >
      {needed === "full" && !needsPicture && !isTerminal && (
        <Button
          className={
            scrolls
              ? "sticky left-0 mb-1 flex-none self-start"
              : "absolute right-2 bottom-2 z-raised in-data-preview:hidden"
          }
          data-picture-toggle={screen ?? "device"}
          onClick={() => codeViewChosen({ showsPicture: isFull })}
        >
          {isFull ? words.showPicture : words.enlargeCode}
        </Button>
      )}
      <CodePages {...(area && !scrolls ? (above ?? fitLines(lines, area, isFull)) : unbroken(lines))} />
      {isLoading && <Loading floating />}
    </div>
  );
}

function Excerpts(
  props: SlideCodeProps & { readonly slide: Slide; readonly code: Extract<Code, { kind: "yaml" }> },
): ReactNode {
  const lines = useExcerpts(props.code, props.slide, props.isLoading === true);
  return <Panel {...props} kind="yaml" lines={lines ?? []} isLoading={!lines} />;
}

export function SlideCode(props: SlideCodeProps): ReactNode {
  const slide = useSlide((state) => (state.slide?.code && !state.slide.body ? state.slide : null));
  const aside = useAside();
  if (!slide?.code || (aside && props.screen === "projector")) return null;
  if (slide.code.kind === "yaml") return <Excerpts {...props} slide={slide} code={slide.code} />;
  const { output, isTerminal } = slide.code;
  const lines = outputLines(slide.code);
  return (
    <Panel {...props} kind="command" lines={lines} isTerminal={isTerminal} isLoading={output === null} />
  );
}
