/** Scrolls the phone's map to the subject of a caption, a selection or a lesson. */
import { useEffect, type RefObject } from "react";
import { useBoard } from "../../../core/session/board";
import { useAllMounted } from "../../../core/components/staggered";
import { intoView } from "../../../core/hooks/into-view";
import { listsOf, useCluster } from "../../../core/scene/cluster-store";
import { useSelectedOf } from "../../shared/use-scene";
import type { StageHighlight } from "../wires/causal-path";

/**
 * Scrolls to the highlighted elements, preferring pods, if none is visible. A highlighted workload causes no scroll,
 * so that its newest pod stays in view.
 */
function scrollToHighlighted(cluster: HTMLElement): void {
  const lit = [...cluster.querySelectorAll("[data-lit]")];
  const pods = lit.filter((element) => element.matches(".pod"));
  if (pods.length === 0 && lit.some((element) => element.matches(".ledger *"))) return;
  const wanted = pods.length > 0 ? pods : lit;
  const { top, bottom } = cluster.getBoundingClientRect();
  const seen = wanted.some((element) => {
    const box = element.getBoundingClientRect();
    return box.top >= top && box.bottom <= bottom;
  });
  const target = wanted.find((element) => element.closest(".selected")) ?? wanted[0];
  if (seen || !target) return;
  // `scrollIntoView` would also scroll the page around a figure.
  const box = target.getBoundingClientRect();
  cluster.scrollBy(0, (box.top + box.bottom - top - bottom) / 2);
}

/** The parts that a lesson's explanation may refer to, least important first. */
const RESULT_SELECTORS = [
  ".masters",
  ".beyond",
  ".workers .card",
  "[data-slot]",
  "[data-lit]:not(.ledger *)",
  ".service.pending",
  ".waiting",
];

function scrollToResult(cluster: HTMLElement): void {
  for (const selector of RESULT_SELECTORS) intoView(cluster.querySelector(selector));
}

export function useScrolling(cluster: RefObject<HTMLElement | null>, lit: StageHighlight | null): void {
  useEffect(() => {
    if (lit && cluster.current) scrollToHighlighted(cluster.current);
  }, [cluster, lit]);
  // A machine can be selected without a tap, such as the one that a scenario took down.
  const host = useSelectedOf("host");
  const areAllThere = useAllMounted();
  useEffect(() => {
    const list = cluster.current;
    if (host === "" || !areAllThere || !list) return;
    // The selection's description loads later, and takes its height from the list.
    const observer = new ResizeObserver(() => intoView(list.querySelector(".card.selected")));
    observer.observe(list);
    return () => observer.disconnect();
  }, [cluster, host, areAllThere]);
  // A lesson leaves little height, so scroll to the row that its step is about.
  const picture = useBoard(({ board, shown }) => board && !board.isSlide && (shown?.picture ?? "workers"));
  const hasPods = useCluster((state) => listsOf(state).podCount > 0);
  useEffect(() => {
    if (!picture || !hasPods || !areAllThere) return;
    const row = picture === "masters" ? ".masters" : ".workers .card:has(.pod:not([hidden]))";
    cluster.current?.querySelector(row)?.scrollIntoView({ block: "start" });
  }, [cluster, picture, hasPods, areAllThere]);
  const isSolved = useBoard(({ board }) => board?.phase === "why");
  useEffect(() => {
    if (isSolved && picture && picture !== "masters" && cluster.current) scrollToResult(cluster.current);
  }, [cluster, isSolved, picture]);
}
