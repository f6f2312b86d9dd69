/** A node's network rules. They are kernel state, so they are drawn whether or not kube-proxy runs. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import { ComponentIcon } from "../../components/component-icon";
import { symbolMark } from "../../store/entity-mark";
import { RULES_NAME_WIDTH } from "../layout/card-plans";
import { styleOf, type Rect } from "../layout/geometry";
import { useSelected } from "../use-scene";

export function RulesSymbol({ host, rect }: { readonly host: string; readonly rect: Rect }): ReactNode {
  const selected = useSelected("symbol", `rules/${host}`);
  const label = text.stage.rulesOf(host);
  return (
    <button
      type="button"
      className={clsx("node-rules", selected && "selected")}
      style={styleOf(rect)}
      data-entity={symbolMark("rules", host)}
      data-rules={host}
      aria-label={label}
      title={label}
    >
      <ComponentIcon name="rules" />
      {rect.w >= RULES_NAME_WIDTH && text.stage.rules}
    </button>
  );
}
