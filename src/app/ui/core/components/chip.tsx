import { styled } from "./styled";

/** A surface sets `--control` to the fill that stands out on it. */
const FILL = "rounded-em-md border-[1.5px] border-transparent bg-(--control,var(--card2)) px-[0.35em]";

/** A short label, sized in em. */
export const Chip = styled("span", FILL);

/** A chip with the name of a key, pod or rule, on one line. `data-lit` highlights it; views adjust it as `.tag`. */
export const NameChip = styled(
  "span",
  FILL,
  "tag mono truncate py-[0.1em] text-smaller/[1.35] font-medium tracking-[-0.04em]",
  "data-lit:border-gold",
);
