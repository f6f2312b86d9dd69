/** The presenter's menu: projector mode and the private console window. */
import { Presentation } from "lucide-react";
import { DropdownMenu } from "radix-ui";
import type { KeyboardEvent, ReactNode } from "react";
import { globalActions } from "../actions/global-actions";
import { keyOf, menuActionForKey } from "../actions/keys";
import { contextOf, perform } from "../actions/registry";
import { Button } from "../components/button";
import { MenuButton } from "../components/menu";
import { text } from "../../i18n/text";

export function PresentMenu(): ReactNode {
  const trigger = (
    <Button icon label={text.top.present}>
      <Presentation size={15} />
    </Button>
  );
  const hints: Readonly<Record<string, string>> = {
    present: text.top.presentHint,
    console: text.top.consoleHint,
  };
  const rows = globalActions.filter(({ id }) => hints[id] !== undefined);
  const onKey = (event: KeyboardEvent): boolean => {
    const row = menuActionForKey(event, rows, contextOf());
    if (row) perform(row);
    return row !== undefined;
  };
  return (
    <MenuButton trigger={trigger} align="end" onKey={onKey}>
      {rows.map((action) => (
        <DropdownMenu.Item key={action.id} className="menu-item" onSelect={() => perform(action)}>
          {action.label({ scene: null, entity: null })}
          <kbd>{keyOf(action)}</kbd>
          <small className="none">{hints[action.id]}</small>
        </DropdownMenu.Item>
      ))}
    </MenuButton>
  );
}
