/** Surfaces that group content. The caller sets padding and position. */
import { styled } from "./styled";

/** A card in the flow of a panel. */
export const Card = styled("div", "rounded-md border border-line bg-card");

export const FLOATING_CARD = "rounded-lg border border-line2 bg-card shadow-floating";

/** A card above other content: a dialog, popover or notice. */
export const FloatingCard = styled("div", FLOATING_CARD);

/** A short question or progress report below the top bar. */
export const PromptCard = styled(
  "div",
  FLOATING_CARD,
  "fixed top-14 left-1/2 z-dialog grid w-[420px] max-w-[94vw] -translate-x-1/2 gap-3 p-4",
  "md:in-data-present:[zoom:1.4]",
);
