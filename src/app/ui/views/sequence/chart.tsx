/** The lanes and rows of the sequence diagram, virtualized to the viewport. */
import { useLayoutEffect, useMemo, useRef, useState } from "react";
import type { KeyboardEvent, ReactNode, RefObject } from "react";
import type { Row, SequenceView } from "../../../../scene/sequence/types";
import { styleVars } from "../../core/components/style-vars";
import { sequenceMessages } from "../../../i18n/sequence";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { updateDiagram, useNavigation } from "../../core/navigation/navigation";
import { useSceneBefore } from "../shared/kit/changes";
import type { Fit } from "../shared/kit/forms";
import { Frame } from "../shared/kit/frame";
import { useIsOnSlide } from "../shared/on-slide";
import { LaneHeaders } from "./heads";
import { HEADER_HEIGHT, formsOf, layoutOf, topOfRow, type Layout, type Section } from "./layout";
import { Legend } from "./legend";
import { SequenceRow, type RowState } from "./row";
import { timeText } from "./labels";
import { useBoard } from "../../core/session/board";

/** Extra height rendered above and below the viewport, in em. */
const OVERSCAN = 12;
const MOVES: Readonly<Partial<Record<string, number>>> = {
  ArrowDown: 1,
  ArrowUp: -1,
  Home: -Infinity,
  End: Infinity,
};

/** The visible part of the rows. */
interface Viewport {
  readonly top: number;
  readonly height: number;
  /** The size of one em in pixels. The others are in em. */
  readonly em: number;
}

/** Scrolls `row` and the next two into view whenever it changes. */
function useScrollToRow(
  ref: RefObject<HTMLElement | null>,
  layout: Layout,
  { em, height }: Viewport,
  row: number | undefined,
): void {
  const top = row === undefined ? undefined : topOfRow(layout, row);
  const { rowHeight } = layout;
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element || top === undefined) return;
    const minScrollTop = (top + 3 * rowHeight - height) * em;
    element.scrollTop = Math.min(
      Math.max(element.scrollTop, minScrollTop),
      (top - HEADER_HEIGHT - rowHeight) * em,
    );
  }, [ref, top, rowHeight, em, height]);
}

/** Scrolls to new rows if `isWanted` was true before they arrived. */
function useFollow(ref: RefObject<HTMLElement | null>, rows: number, isWanted: boolean): void {
  const wasWanted = useRef(false);
  useLayoutEffect(() => {
    if (ref.current && wasWanted.current && rows > 0) ref.current.scrollTop = ref.current.scrollHeight;
  }, [ref, rows]);
  useLayoutEffect(() => void (wasWanted.current = isWanted));
}

/** If a row has focus, moves it to the current row. */
function useRovingFocus(ref: RefObject<HTMLElement | null>, current: number | undefined): void {
  useLayoutEffect(() => {
    if (ref.current?.querySelector("[data-row]:focus"))
      ref.current.querySelector<HTMLElement>(`[data-row="${current}"]`)?.focus({ preventScroll: true });
  }, [ref, current]);
}

function move(event: KeyboardEvent, current: number | undefined, rows: number): void {
  const by = MOVES[event.key];
  if (by === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  updateDiagram({ row: Math.max(0, Math.min(rows - 1, (current ?? -1) + by)) });
}

/** The visible rows, plus the current one because it may have focus. */
function renderedRows(
  { start, end, top }: Section,
  { rowHeight }: Layout,
  seen: readonly [number, number],
  current = -1,
): number[] {
  const rowAt = (y: number): number => start + Math.floor((y - top - HEADER_HEIGHT) / rowHeight);
  const [first, last] = [rowAt(seen[0] - OVERSCAN), rowAt(seen[1] + OVERSCAN)];
  const all = Array.from({ length: end - start }, (_, at) => start + at);
  return all.filter((at) => at === current || (at >= first && at <= last));
}

/** Shows a timestamp only on the first row that has it. */
function timeAt({ rows, began, depth }: SequenceView, index: number): string {
  const [earlier, before, own = ""] = [rows[index - 2], rows[index - 1], rows[index]].map((row) =>
    !row || row.kind === "wait" || (row.kind === "watch" && depth !== "messages")
      ? ""
      : timeText(row.at - began),
  );
  return own === (before || earlier) ? "" : own;
}

interface Scrolling extends Viewport {
  readonly onScroll: () => void;
  readonly layout: Layout;
  /** When viewing the past, the last row at or before that instant. */
  readonly reached: number | undefined;
}

function useScrolling(
  ref: RefObject<HTMLElement | null>,
  view: SequenceView,
  current: number | undefined,
  { w, h, font: em, form }: Fit,
): Scrolling {
  const { rows, lanes } = view;
  const layout = useMemo(
    () => layoutOf(lanes, rows, { w: w / em, h: h / em }, form === "long"),
    [lanes, rows, w, h, em, form],
  );
  const [scrollTop, setScrollTop] = useState(0);
  const [top, height] = [scrollTop / em, h / em - layout.legendHeight];
  const viewport = { top, height, em };
  const reached = useCluster(({ looking }) =>
    looking ? rows.findLastIndex(({ at }) => at <= looking.time) : undefined,
  );
  const plays = useCluster(({ clock }) => clock.playing);
  const seesEnd = top + height > layout.height - 1;
  // A lesson can outline only the rows that are rendered.
  const lastPointed = useBoard(({ pointed }) =>
    rows.findLastIndex(({ about }) => about.some((id) => pointed.includes(id))),
  );
  useScrollToRow(ref, layout, viewport, current ?? reached ?? (lastPointed < 0 ? undefined : lastPointed));
  useFollow(ref, rows.length, plays && seesEnd && current === undefined && view.depth !== "messages");
  useRovingFocus(ref, current);
  return { ...viewport, layout, reached, onScroll: () => setScrollTop(ref.current?.scrollTop ?? 0) };
}

interface ChartProps {
  readonly view: SequenceView;
  /** The row that the user selected; if undefined, the row of the current beat is highlighted. */
  readonly current: number | undefined;
  readonly onOpen: (row: number) => void;
}

/** The first and the last row to highlight: the selected one, those of a slide's step, or that of the beat. */
function useLitRows({ rows }: SequenceView, current: number | undefined): readonly [number, number] {
  const beat = useCluster((state) => sceneOf(state)?.beat?.id ?? 0);
  const since = useSceneBefore()?.time ?? Infinity;
  const now = useCluster(({ looking }) => (since === Infinity ? Infinity : (looking?.time ?? Infinity)));
  const isNew = ({ at }: Row): boolean => at > since && at <= now;
  if (current === undefined && rows.some(isNew)) return [rows.findIndex(isNew), rows.findLastIndex(isNew)];
  const lit = current ?? rows.findIndex(({ sentences }) => sentences.includes(beat));
  return [lit, lit];
}

function Sections({ view, current, onOpen, fit }: ChartProps & { readonly fit: Fit }): ReactNode {
  const { rows } = view;
  const ref = useRef<HTMLDivElement>(null);
  const { layout, reached, top, height, em, onScroll } = useScrolling(ref, view, current, fit);
  const drawn = layout.sections
    .map((section) => ({ section, shown: renderedRows(section, layout, [top, top + height], current) }))
    .filter(({ shown }) => shown.length > 0);
  const selected = useNavigation((state) => state.selected?.id ?? "");
  const [first, last] = useLitRows(view, current);
  const litRow = rows[last];
  const isLit = (at: number): boolean => at >= first && at <= last;
  const stateOf = (at: number): RowState => {
    if (isLit(at)) return at === current ? "current" : "lit";
    return at > (current ?? reached ?? Infinity) ? "ahead" : "past";
  };
  const sizes = {
    "--height": layout.height,
    "--row": layout.rowHeight,
    "--head": HEADER_HEIGHT,
    "--times": layout.times,
  };
  return (
    <>
      <div
        ref={ref}
        style={{ height: `${height}em` }}
        onScroll={onScroll}
        className="seq-chart"
        translate="no"
        role="presentation"
        onKeyDown={(event) => move(event, current, rows.length)}
      >
        <div style={styleVars(sizes)}>
          {drawn.map(({ section, shown }) => (
            <div
              key={section.start}
              className="seq-section"
              style={styleVars({ "--top": section.top, "--height": section.height })}
            >
              <LaneHeaders section={section} lit={litRow?.kind === "watch" ? litRow.to : litRow?.from} />
              <ol aria-label={sequenceMessages().title}>
                {shown.map(
                  (at) =>
                    rows[at] && (
                      <SequenceRow
                        key={at}
                        row={rows[at]}
                        index={at}
                        count={rows.length}
                        section={section}
                        time={layout.times > 0 ? timeAt(view, at) : ""}
                        state={stateOf(at)}
                        turn={isLit(at) ? at - first : 0}
                        turns={last - first + 1}
                        em={em}
                        isSelected={rows[at].about.includes(selected)}
                        isTabStop={at === (current ?? drawn[0]?.shown[0])}
                        onOpen={onOpen}
                      />
                    ),
                )}
              </ol>
            </div>
          ))}
        </div>
      </div>
      <Legend rows={rows} em={em} />
    </>
  );
}

export function Chart(props: ChartProps): ReactNode {
  const [{ lanes, rows }, isOnSlide] = [props.view, useIsOnSlide()];
  const forms = useMemo(() => formsOf(lanes, rows, isOnSlide), [lanes, rows, isOnSlide]);
  return <Frame forms={forms}>{(fit) => <Sections {...props} fit={fit} />}</Frame>;
}
