import type { ReactNode } from "react";
import { AVAILABILITY_LEVELS } from "../../../../engine/scenarios/experiment";
import { scenarioMessages } from "../../../i18n/scenarios";

/** Legend for the strips' colours and patterns. */
export const Legend = (): ReactNode => (
  <ul className="scenario-legend">
    {AVAILABILITY_LEVELS.map((level) => (
      <li key={level}>
        <i data-fare={level} />
        {scenarioMessages().availability[level]}
      </li>
    ))}
  </ul>
);
