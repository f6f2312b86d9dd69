/** Tells the teacher what is wrong with the displayed slide. */
import { TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";
import { slideMessages } from "../../../i18n/slide";
import { useSlide } from "../../core/session/slide";
import { withCodeSpans } from "../../core/components/code-spans";

const MAX_ROWS = 3;

/** The live region exists even while it is empty, so that its first text is announced. */
export function SlideProblems(): ReactNode {
  const problems = useSlide(({ slide }) => slide?.problems) ?? [];
  const shown = problems.length > MAX_ROWS ? problems.slice(0, MAX_ROWS - 1) : problems;
  const hasProblems = problems.length > 0;
  return (
    <div role="status" className="slide-problems" data-slide-problem={hasProblems || undefined}>
      {hasProblems && (
        <>
          <TriangleAlert size="1.25em" aria-hidden />
          <ul>
            {shown.map((problem, at) => (
              <li key={at}>{withCodeSpans(problem)}</li>
            ))}
            {shown !== problems && <li>{slideMessages().moreProblems(problems.length - shown.length)}</li>}
          </ul>
        </>
      )}
    </div>
  );
}
