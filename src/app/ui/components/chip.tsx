import { styled } from "./styled";

const OUTLINE = "rounded-[0.4em] border-[1.5px] border-line2 px-[0.35em]";

/** A short outlined label, sized in em. */
export const Chip = styled("span", OUTLINE);

/** A chip with the name of a key, pod or rule, on one line. `data-lit` highlights it; views adjust it as `.tag`. */
export const NameChip = styled(
  "span",
  OUTLINE,
  "tag mono truncate py-[0.1em] text-[0.9em]/[1.35] font-medium tracking-[-0.04em]",
  "data-lit:border-gold data-lit:inset-ring data-lit:inset-ring-gold",
);
