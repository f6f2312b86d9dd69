/** Buttons for an entity's most common actions. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { useDrains } from "../actions/draining";
import { contextOf, isEnabled, mainActions, perform } from "../actions/registry";
import { Button, ignoreDoubleClick } from "../components/button";
import { useCluster } from "../scene/cluster-store";
import type { Entity } from "../navigation/entity-mark";

/** `plain` uses the longer, plain-language labels, on unfilled buttons. */
export function MainActions({
  entity,
  plain,
}: {
  readonly entity: Entity;
  readonly plain?: boolean;
}): ReactNode {
  useDrains();
  const context = contextOf(entity);
  // Scene tables mutate in place, so compare the resulting buttons.
  useCluster(
    useShallow(() => {
      const now = contextOf(entity);
      return mainActions(now).flatMap((action) => [action.label(now), isEnabled(action, now)]);
    }),
  );
  return mainActions(context).map((action) => {
    const words = plain ? action.plain?.(context) : undefined;
    const shown = words ?? (action.main ?? action.label)(context);
    const label = words ?? action.label(context);
    return (
      <Button
        key={action.buttonKey ?? action.id}
        tone={plain ? "normal" : "filled"}
        className={plain ? undefined : "font-semibold"}
        data-main={action.id}
        // Not `disabled`, which would drop the keyboard's focus.
        aria-disabled={!isEnabled(action, context)}
        aria-label={label.toLowerCase().includes(shown.toLowerCase()) ? label : `${shown}: ${label}`}
        title={action.disabledReason?.(context) ?? (action.kubectl?.(context) || action.label(context))}
        onClick={ignoreDoubleClick(() => perform(action, contextOf(entity)))}
      >
        {shown}
      </Button>
    );
  });
}
