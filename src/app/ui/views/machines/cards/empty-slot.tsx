/** A placeholder for a stopped component, with its Start button. */
import type { MouseEvent, ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { ProcessView } from "../../../../worker/protocol/protocol";
import { contextOf, perform } from "../../../core/actions/registry";
import { startAction } from "../../../core/actions/start-stop";
import { useCluster } from "../../../core/scene/cluster-store";
import { styleOf, type Rect } from "../../shared/kit/geometry";
import { useHost } from "../../shared/use-scene";
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";

interface EmptySlotProps {
  readonly process: ProcessView;
  readonly rect: Rect | undefined;
  /** The component's own button, which selects it. */
  readonly children: ReactNode;
}

/** A ref that passes focus on to the component's next element when a slot is filled or emptied. */
export function keepFocus(element: HTMLElement | null): () => void {
  return () => {
    if (!element || element !== document.activeElement) return;
    const stage = element.closest(".stage");
    const id = element.closest("[data-slot]")?.getAttribute("data-slot") ?? element.dataset["process"];
    queueMicrotask(() =>
      stage?.querySelector<HTMLElement>(`[data-process="${id}"]`)?.focus({ preventScroll: true }),
    );
  };
}

export function EmptySlot({ process, rect, children }: EmptySlotProps): ReactNode {
  const isPowered = useHost(process.host)?.powered;
  // Outside a cluster that is being built, a stopped component is a fault.
  const isFault = useCluster((state) => state.config.empty !== true);
  const context = contextOf({ kind: "process", id: process.id });
  const start = (event: MouseEvent): void => {
    // Keep the click from selecting the machine.
    event.stopPropagation();
    if (event.detail < 2) perform(startAction, contextOf(context.entity));
  };
  return (
    <div
      className="empty-slot"
      data-slot={process.id}
      data-stopped={isFault || undefined}
      data-label={isFault && isPowered ? text.stage.stopped : undefined}
      style={rect && styleOf(rect)}
    >
      {children}
      {isPowered && (
        <button
          ref={keepFocus}
          type="button"
          className="slot-start"
          {...OMIT_FROM_PICTURES}
          aria-label={startAction.label(context)}
          title={startAction.kubectl?.(context)}
          onClick={start}
        >
          <span>{text.selection.start}</span>
        </button>
      )}
    </div>
  );
}
