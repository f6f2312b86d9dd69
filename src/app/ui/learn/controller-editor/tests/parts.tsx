/** The parts of the test results, on the page that runs the tests and on a student's device. */
import { styled } from "../../../core/components/styled";

const TEXT =
  "text-reading wrap-anywhere buttons:h-auto buttons:min-h-[2.2em] buttons:px-[0.8em] buttons:py-[0.2em]";
const BUTTONS = "buttons:text-smaller phone:buttons:min-h-11";

/** A row of buttons, which may begin with a paragraph. */
export const ACTIONS = "flex flex-wrap items-center gap-x-[0.6em] gap-y-[0.3em] [&>p]:flex-[12em]";

/** Sets `--verdict` to the color of the element's `data-state`. */
export const VERDICT =
  "data-[state=failed]:[--verdict:var(--bad-text)] data-[state=passed]:[--verdict:var(--ready-text)]";

export const ResultsPanel = styled(
  "section",
  TEXT,
  BUTTONS,
  "test-results absolute inset-0 z-cover grid scroll-p-[0.7em] content-start gap-[0.5em] overflow-auto",
  "bg-bg px-[1em] py-[0.7em] outline-none present:text-projected",
);

export const RunBar = styled(
  "section",
  TEXT,
  BUTTONS,
  ACTIONS,
  "border-b-2 border-gold bg-bg2 px-[0.8em] py-[0.25em] leading-[1.15] phone:[&>p]:basis-full",
);

export const Summary = styled("span", "inline-block text-mut");

export const Note = styled(
  "p",
  VERDICT,
  "rounded-em-sm border-l-4 border-gold bg-card2 px-[0.8em] py-[0.5em] data-state:border-(--verdict)",
);
