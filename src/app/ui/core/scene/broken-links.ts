/** The broken links of the displayed scene, which every picture marks. */
import type { Problem } from "../../../../scene/model/problems";
import { currentLinkReason } from "../../../i18n/links";
import { useUi } from "../settings/ui-store";
import { sceneOf, useCluster } from "./cluster-store";
import { useConcealsLinks } from "./concealed-links";

const NONE: readonly Problem[] = [];

/** One short sentence in the current language; "" for a problem without a known cause. */
export const linkReason = (problem: Problem): string => currentLinkReason(problem);

/** Other problems change far more often than the selected ones, and each change makes a new list. */
function stableFilter(
  matches: (problem: Problem) => unknown,
): (problems: readonly Problem[]) => readonly Problem[] {
  const byList = new WeakMap<readonly Problem[], readonly Problem[]>();
  let last = { text: "[]", selected: NONE };
  return (problems) => {
    const known = byList.get(problems);
    if (known) return known;
    const selected = problems.filter(matches);
    const text = JSON.stringify(selected);
    if (text !== last.text) last = { text, selected: selected.length > 0 ? selected : NONE };
    byList.set(problems, last.selected);
    return last.selected;
  };
}

const linksIn = stableFilter(({ link }) => link);
const explainedIn = stableFilter(
  ({ key, link, diagnosis, follows }) => link ?? diagnosis ?? follows ?? key === "failing-call",
);

function useFiltered(filter: typeof linksIn): readonly Problem[] {
  const truth = useUi((state) => state.truth);
  return useCluster((state) => filter(sceneOf(state)?.[truth ? "problems" : "reportedProblems"] ?? NONE));
}

/** The problems that Why adds to its reasons. Only for code that applies `useConcealsLinks` itself. */
export const useExplainedProblems = (): readonly Problem[] => useFiltered(explainedIn);

/** The same reference means unchanged. Only for code that applies `useConcealsLinks` itself. */
export const useSceneLinks = (): readonly Problem[] => useFiltered(linksIn);

/** The same reference means unchanged. Empty while an incident or a question is open. */
export function useBrokenLinks(): readonly Problem[] {
  const links = useSceneLinks();
  return useConcealsLinks() ? NONE : links;
}
