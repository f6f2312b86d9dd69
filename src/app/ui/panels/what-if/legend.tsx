import { clsx } from "clsx";
import type { ReactNode } from "react";
import { AVAILABILITY_LEVELS } from "../../../../engine/scenarios/experiment";
import { scenarioMessages } from "../../../i18n/scenarios";

/** Legend for the strips' colours and patterns. */
export const Legend = ({ className }: { readonly className?: string }): ReactNode => (
  <ul className={clsx("flex flex-wrap gap-x-[1.4em] gap-y-[0.4em] text-smaller text-mut", className)}>
    {AVAILABILITY_LEVELS.map((level) => (
      <li key={level} className="flex items-center gap-[0.5em]">
        <i data-fare={level} className="h-[0.8em] w-[1.7em] rounded-xs" />
        {scenarioMessages().availability[level]}
      </li>
    ))}
  </ul>
);
