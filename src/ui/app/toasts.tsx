/** Toasts for hints and for the cluster's error messages. */
import { useEffect } from "react";
import type { ReactNode } from "react";
import { Button } from "../components/button";
import { Cross } from "../components/glyphs";
import { sideScale, useWindowSize } from "../hooks/use-media";
import { text } from "../../i18n/text";
import { dismiss, useUi } from "../store/ui-store";
import type { Toast } from "../store/ui-store";

/** Long enough to read it twice (ms). */
const SHOWN_MS = 20_000;

function Note({ toast }: { readonly toast: Toast }): ReactNode {
  const { id, tone, title, text: words } = toast;
  useEffect(() => {
    const timer = setTimeout(() => dismiss(id), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [id]);
  return (
    <div className="toast" data-tone={tone} data-toast>
      <b className="self-center font-semibold">{title}</b>
      <Button tone="plain" icon className="small" label={text.toast.dismiss} onClick={() => dismiss(id)}>
        <Cross />
      </Button>
      {words && <p>{words}</p>}
    </div>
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
