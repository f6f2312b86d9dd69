import type { ReactNode } from "react";
import { text } from "../../i18n/text";

/** Fills an area whose content is loading. `floating` is for content without an area of its own, such as a dialog. */
export function Loading({ floating = false }: { readonly floating?: boolean }): ReactNode {
  return (
    <div className={floating ? "loading panel" : "loading"} role="progressbar" aria-label={text.loading}>
      {text.loading}
    </div>
  );
}
