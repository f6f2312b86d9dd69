import { styled } from "./styled";

/** The top or bottom bar of the page. Its content is sized in em of `--bar-font`. */
export const Bar = styled(
  "header",
  "flex flex-none items-center bg-bg text-(length:--bar-font)",
  "gap-[0.25em] px-[1em] max-[1100px]:gap-1 max-[1100px]:px-2 max-[640px]:gap-0.5 max-[640px]:px-1",
);
