import { styled } from "../../core/components/styled";

/** A label in the margin left of the chart. */
export const RowName = styled(
  "span",
  "absolute top-1/2 right-full mr-[0.6em] -translate-y-1/2 leading-none text-mut",
);
