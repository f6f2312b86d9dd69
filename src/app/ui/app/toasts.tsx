/** Toasts for hints and for the cluster's error messages. */
import { clsx } from "clsx";
import { useEffect } from "react";
import type { ReactNode } from "react";
import { CloseButton } from "../components/button";
import { FloatingCard } from "../components/card";
import { sideScale, useWindowSize } from "../hooks/use-media";
import { text } from "../../i18n/text";
import { dismiss, useUi } from "../store/ui-store";
import type { Toast } from "../store/ui-store";

/** How long a toast is shown: enough time to read it twice. */
const SHOWN_MS = 20_000;

function Note({ toast }: { readonly toast: Toast }): ReactNode {
  const { id, tone, title, text: words } = toast;
  useEffect(() => {
    const timer = setTimeout(() => dismiss(id), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [id]);
  return (
    <FloatingCard
      className={clsx(
        "grid grid-cols-[1fr_auto] gap-x-1.5 shadow-none! p-[9px_8px_10px_13px]",
        "border-l-3 border-l-pull data-[tone=bad]:border-l-(--crash)",
      )}
      data-tone={tone}
      data-toast
    >
      <b className="self-center font-semibold wrap-anywhere">{title}</b>
      <CloseButton small label={text.toast.dismiss} onClick={() => dismiss(id)} />
      {words && <p className="col-span-full pr-2 text-[12.5px] wrap-anywhere text-mut">{words}</p>}
    </FloatingCard>
  );
}

export function Toasts(): ReactNode {
  const toasts = useUi((state) => state.toasts);
  const [width = 0] = useWindowSize();
  return (
    <div className="toasts" style={{ zoom: sideScale(width) }} role="log" aria-live="assertive">
      {toasts.map((toast) => (
        <Note key={toast.id} toast={toast} />
      ))}
    </div>
  );
}
