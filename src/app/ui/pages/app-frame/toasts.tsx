/** Toasts for hints and for the cluster's error messages. */
import { clsx } from "clsx";
import { Fragment, useEffect } from "react";
import type { ReactNode } from "react";
import { Button, CloseButton } from "../../core/components/button";
import { FloatingCard } from "../../core/components/card";
import { sideScale, useWindowSize } from "../../core/hooks/use-media";
import { text } from "../../../i18n/text";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useViewName } from "../../core/navigation/navigation";
import { isDiagram } from "../../core/navigation/layers";
import { dismiss, useUi } from "../../core/settings/ui-store";
import type { Toast } from "../../core/settings/ui-store";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";

/** How long a toast is shown: enough time to read it twice. */
const SHOWN_MS = 20_000;

/** Lets a long name wrap after a dot, slash or equals sign, and between the words of a kind. */
const breakable = (words: string): ReactNode =>
  words
    .split(/(?<=[./=])(?=[a-z])|(?<=[a-z]{3})(?=[A-Z])|(?<=pod|volume|role|resource)(?=[a-z]{5})/)
    .map((part, at) => (
      <Fragment key={at}>
        {part}
        <wbr />
      </Fragment>
    ));

/** The error of a failed request, while a presentation shows it in the story's caption; else "". */
function useCaptionedError(): string {
  const view = useViewName();
  const hasCaption = useUi((state) => state.present) && isDiagram(view) && view !== "sequence";
  return useCluster((state) => {
    const beat = hasCaption ? sceneOf(state)?.beat : undefined;
    return beat?.key === "refused" ? beat.values.message : beat?.key === "no-answer" ? beat.values.error : "";
  });
}

function Note({ toast }: { readonly toast: Toast }): ReactNode {
  const { id, tone, title, text: words, button } = toast;
  const captioned = useCaptionedError();
  const isRepeated = tone === "bad" && captioned !== "" && words.startsWith(captioned);
  useEffect(() => {
    if (isRepeated) dismiss(id);
  }, [id, isRepeated]);
  useEffect(() => {
    if (button?.isPersistent) return undefined;
    const timer = setTimeout(() => dismiss(id), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [id, button]);
  return (
    <FloatingCard
      className={clsx(
        "shadow-none! p-[6px_4px_8px_10px] wrap-anywhere in-data-present:text-lg/[1.25]",
        "border-l-3 border-l-pull data-[tone=bad]:border-l-(--crash)",
      )}
      data-tone={tone}
      data-toast
    >
      <CloseButton small className="float-right" label={text.toast.dismiss} onClick={() => dismiss(id)} />
      <b className="block pt-0.5 font-semibold">{breakable(title)}</b>
      {words && <p className="mt-0.5 pr-1 text-[1em] text-mut">{breakable(words)}</p>}
      {button && (
        <Button
          className="mt-1.5"
          onClick={() => {
            dismiss(id);
            button.onClick();
          }}
        >
          {button.label}
        </Button>
      )}
    </FloatingCard>
  );
}

export function Toasts(): ReactNode {
  const toasts = useUi((state) => state.toasts);
  const [width = 0] = useWindowSize();
  return (
    <div
      className="toasts"
      {...OMIT_FROM_PICTURES}
      style={{ zoom: sideScale(width) }}
      role="log"
      aria-live="assertive"
    >
      {toasts.map((toast) => (
        <Note key={toast.id} toast={toast} />
      ))}
    </div>
  );
}
