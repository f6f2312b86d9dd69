import type { ReactNode } from "react";
import { AVAILABILITY_LEVELS } from "../../scenarios/experiment";
import { scenarioMessages } from "../../i18n/scenarios";

/** Legend for the strips' colours and patterns. */
export const Legend = (): ReactNode => (
  <ul className="future-legend">
    {AVAILABILITY_LEVELS.map((fare) => (
      <li key={fare}>
        <i data-fare={fare} />
        {scenarioMessages().fares[fare]}
      </li>
    ))}
  </ul>
);
