/** A node's network rules. They are kernel state, so they exist whether or not kube-proxy runs. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { text } from "../../../../i18n/text";
import { ComponentIcon } from "../../../core/components/component-icon";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { RULES_NAME_WIDTH } from "../layout/card-plans";
import { styleOf, type Rect } from "../../shared/kit/geometry";
import { useSelected } from "../../shared/use-scene";

interface RulesSymbolProps {
  readonly host: string;
  /** Undefined when the symbol flows in a row, or is hidden. */
  readonly rect?: Rect | undefined;
  /** A hidden symbol keeps its `data-*` hooks. */
  readonly hidden?: boolean;
}

export function RulesSymbol({ host, rect, hidden }: RulesSymbolProps): ReactNode {
  const selected = useSelected("symbol", `rules/${host}`);
  const label = text.stage.rulesOf(host);
  return (
    <button
      type="button"
      className={clsx("proc node-rules", selected && "selected")}
      style={rect && styleOf(rect)}
      hidden={hidden}
      data-entity={symbolMark("rules", host)}
      data-rules={host}
      aria-label={label}
      title={label}
    >
      <ComponentIcon name="rules" />
      {!hidden && (!rect || rect.w >= RULES_NAME_WIDTH) && text.stage.rules}
    </button>
  );
}
