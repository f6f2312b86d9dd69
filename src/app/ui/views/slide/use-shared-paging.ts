/** Carries the teacher's page of long code to the class. Screens differ in their pages, so they share a line. */
import { useEffect, useLayoutEffect, type RefObject } from "react";
import { useCluster } from "../../core/scene/cluster-store";
import { codeViewChosen, useSlide } from "../../core/session/slide";
import type { CodeArea } from "./code-layout";

const INPUT_EVENTS = ["pointerdown", "click", "wheel", "keydown"] as const;

const indexOf = (box: HTMLElement): number => [...document.querySelectorAll(".code-box")].indexOf(box);
const linesOf = (box: HTMLElement): readonly HTMLElement[] => [
  ...box.querySelectorAll<HTMLElement>("[data-line]"),
];

/** The box also scrolls by itself, to a step's first change, which each screen finds on its own. */
function reportPaging(box: HTMLElement): () => void {
  const controller = new AbortController();
  const options = { signal: controller.signal, passive: true };
  let isByUser = false;
  for (const type of INPUT_EVENTS) box.addEventListener(type, () => (isByUser = true), options);
  const report = (): void => {
    const { codeView } = useSlide.getState();
    const line = linesOf(box).findIndex(({ offsetTop }) => offsetTop >= box.scrollTop);
    if (isByUser && line >= 0 && line !== codeView?.paged?.line)
      codeViewChosen({ ...codeView, paged: { box: indexOf(box), line } });
  };
  box.addEventListener("scroll", report, options);
  return () => controller.abort();
}

function showLine(box: HTMLElement, index: number): void {
  const line = linesOf(box)[index];
  if (!line) return;
  const page =
    box.querySelectorAll("[data-code-page]").length > 1 && line.closest<HTMLElement>("[data-code-page]");
  const padding = Number.parseFloat(getComputedStyle(box).paddingTop);
  box.scrollTo(0, (page || line).offsetTop - padding);
}

/** @param area and `lineCount` change with the box's layout */
export function useSharedPaging(
  ref: RefObject<HTMLElement | null>,
  area: CodeArea | undefined,
  lineCount: number,
): void {
  const isFollowing = useCluster(({ clock }) => clock.led !== undefined);
  const step = useSlide(({ slide }) => slide && `${slide.index}.${slide.step}`);
  const paged = useSlide(({ codeView }) => (isFollowing ? codeView?.paged : undefined));
  useEffect(
    () => (ref.current && step && !isFollowing ? reportPaging(ref.current) : undefined),
    [ref, step, isFollowing],
  );
  useLayoutEffect(() => {
    const { current: box } = ref;
    if (box && area && paged?.box === indexOf(box) && paged.line < lineCount) showLine(box, paged.line);
  }, [ref, paged, area, lineCount]);
}
