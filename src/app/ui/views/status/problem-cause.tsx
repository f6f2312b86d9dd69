/** The start of Why for a problem, so that the status list names its cause. */
import type { ReactNode } from "react";
import { reasonsText } from "../../../i18n/why";
import type { Problem } from "../../../../scene/model/problems";
import { useInspection } from "../../core/scene/use-inspection";

const MAX_REASONS = 3;

export function ProblemCause({ problem }: { readonly problem: Problem }): ReactNode {
  const reasons = useInspection(problem.subject)?.why.reasons.slice(0, MAX_REASONS) ?? [];
  return (
    <span className="block max-w-[36em] wrap-anywhere whitespace-normal">
      {reasonsText(reasons) || problem.message}
    </span>
  );
}
