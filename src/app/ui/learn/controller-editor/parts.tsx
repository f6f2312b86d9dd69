/** The layout that the parts of the controller's pane share. */
import { styled } from "../../core/components/styled";

export const PADDING = "px-[0.8em] py-[0.45em]";

export const Row = styled("div", "flex flex-wrap items-center gap-x-[0.5em] gap-y-[0.3em]");

/** A part below the editor. */
export const Block = styled("div", PADDING, "grid gap-[0.35em] border-t border-line2");

export const ProblemText = styled(
  "p",
  PADDING,
  "wrap-anywhere whitespace-pre-wrap shadow-[inset_4px_0_var(--bad-text)]",
);
