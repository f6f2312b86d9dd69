/** Highlights the subjects of the current beat or explanation, and dims the rest of the stage. */
import { useEffect, useMemo } from "react";
import type { RefObject } from "react";
import { useAllMounted } from "../../core/components/staggered";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useFlight, type FlightPosition } from "../../core/scene/flight";
import { useNavigation } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";
import { beatShown } from "./beat-shown";
import { entityMark } from "./entity";
import { marksOf } from "./beat-actors";
import type { StageHighlight } from "../machines/wires/causal-path";
import { afterFirst } from "../../../../shared/text/path";

const markOf = (element: Element): string => element.getAttribute("data-entity") ?? "";

/** Returns the entities' elements. A process or rules symbol that is not drawn falls back to its summary or machine. */
function elementsFor(stage: HTMLElement, marks: ReadonlySet<string>): readonly Element[] {
  const elements = [...stage.querySelectorAll("[data-entity]:not([hidden], [hidden] *)")];
  const drawn = new Set(elements.map(markOf));
  const wanted = new Set(
    [...marks].map((mark) => {
      const machine = drawn.has(mark) ? undefined : /^(?:process:|symbol:rules\/)([^/]+)/.exec(mark)?.[1];
      if (machine === undefined) return mark;
      const summary = elements.find(
        (element) => element.getAttribute("data-summary-of") === afterFirst(mark),
      );
      return summary ? markOf(summary) : entityMark("host", machine);
    }),
  );
  return elements.filter((element) => wanted.has(markOf(element)));
}

/** Marks the ancestors too: selectors that search for descendants cost a frame whenever anything moves. */
function applyHighlight(stage: HTMLElement, drawn: readonly Element[]): () => void {
  const ancestors = new Set<Element>();
  for (const element of drawn)
    for (
      let ancestor = element.parentElement;
      ancestor && ancestor !== stage;
      ancestor = ancestor.parentElement
    )
      ancestors.add(ancestor);
  for (const element of drawn) element.setAttribute("data-lit", "");
  for (const element of ancestors) element.setAttribute("data-around-lit", "");
  stage.setAttribute("data-told", "");
  return () => {
    stage.removeAttribute("data-told");
    for (const element of drawn) element.removeAttribute("data-lit");
    for (const element of ancestors) element.removeAttribute("data-around-lit");
  };
}

/** The pods that the selected NetworkPolicy applies to. */
function usePolicyMarks(): string {
  const selected = useNavigation((state) => state.selected);
  return useCluster((state) => {
    const policy = selected?.kind === "policy" ? sceneOf(state)?.policies[selected.id] : undefined;
    return (policy?.pods ?? []).map((uid) => entityMark("pod", uid)).join(" ");
  });
}

/** The senders of a flight so far. A receiver lights up once its token has arrived and it sends in turn. */
const sendersOf = ({ beat, flight, stage }: FlightPosition): string[] =>
  (beat.flights?.[flight]?.stages ?? []).slice(0, stage + 1).flatMap((legs) => legs.map(({ from }) => from));

/** Priority: a requested explanation, then the beat, then the selection. */
export function useHighlight(): StageHighlight | null {
  const explained = useUi((state) => state.explained);
  const beat = useCluster(beatShown);
  const position = useFlight((state) => state.position);
  return useMemo((): StageHighlight | null => {
    if (position) return { captions: [{ about: sendersOf(position) }], first: undefined };
    if (explained && explained.captions.length > 0) return explained;
    return beat && { captions: [beat], first: undefined };
  }, [explained, beat, position]);
}

/** Applies the highlight to a stage, and again whenever the graph's `nodes` change. */
export function useApplyHighlight(
  stage: RefObject<HTMLElement | null>,
  highlight: StageHighlight | null,
  nodes?: readonly unknown[],
): void {
  const selectedPods = usePolicyMarks();
  const isAllThere = useAllMounted();
  useEffect(() => {
    const { current } = stage;
    if (!current || !isAllThere || nodes?.length === 0 || (!highlight && selectedPods === "")) return;
    const marks = highlight ? marksOf(highlight.captions) : new Set(selectedPods.split(" "));
    const { selected } = useNavigation.getState();
    if (selected && highlight && highlight.first !== undefined)
      marks.add(entityMark(selected.kind, selected.id));
    const drawn = elementsFor(current, marks);
    // Do not dim the stage if no highlighted entity is drawn.
    return drawn.length === 0 ? undefined : applyHighlight(current, drawn);
  }, [highlight, selectedPods, stage, isAllThere, nodes]);
}
