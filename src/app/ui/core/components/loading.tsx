import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import { FloatingCard } from "./card";
import { styled } from "./styled";
import { usePendingPart } from "./pending-parts";

const AreaLoading = styled("div", "loading");

/** A progress note above other content. */
export const FloatingLoading = styled(
  FloatingCard,
  "loading absolute inset-x-2 top-2 z-bar m-auto h-auto w-fit text-ink",
);

/** Fills an area whose content is loading. `floating` is for content without an area of its own, such as a dialog. */
export function Loading({ floating = false }: { readonly floating?: boolean }): ReactNode {
  usePendingPart(true);
  const Note = floating ? FloatingLoading : AreaLoading;
  return (
    <Note role="progressbar" aria-label={text.loading}>
      {text.loading}
    </Note>
  );
}
