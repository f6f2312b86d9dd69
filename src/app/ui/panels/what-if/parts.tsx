/** The parts that the panel shares with the results of a class's vote. They are legible from the back row. */
import { styled } from "../../core/components/styled";
import "./scenarios.css";

export const Panel = styled(
  "section",
  "scenarios absolute inset-0 z-cover overflow-auto bg-bg px-[2em] pt-[1.3em] pb-[1em] outline-none",
  "text-panel max-[700px]:p-[0.8em] present:text-projected",
  "buttons:h-auto buttons:min-h-[2.1em] buttons:py-[0.2em] buttons:text-smaller buttons:not-[.icon]:px-[0.8em]",
);

export const Heading = styled("h2", "flex-auto text-largest font-semibold max-[700px]:text-larger");

/** The status of the runs, and their buttons. */
export const StatusLine = styled("p", "flex flex-wrap items-center gap-[0.6em] text-mut");

/** A scenario. The caller sets the columns. In projector mode, six rows and the legend fit without scrolling. */
export const ListRow = styled(
  "li",
  "grid min-h-[3.7em] items-center gap-x-[1.4em] py-[0.5em] hover:bg-zone max-[700px]:gap-y-[0.4em]",
  "present:min-h-[4.2em] present:in-data-crowded:min-h-0 present:in-data-crowded:py-[0.25em]",
);

/** The number of rows from which a list is crowded. */
export const CROWDED = 5;

export const Lead = styled("b", "block font-semibold wrap-anywhere");

export const Detail = styled("small", "block text-smaller wrap-anywhere text-mut");
