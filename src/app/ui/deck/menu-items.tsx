/** The deck's items in the top bar's menus. Their commands load on demand. */
import type { ReactNode } from "react";
import { deckMessages } from "../../i18n/deck";
import { attempt } from "../actions/requests";
import { MenuItem } from "../components/menu";
import { openLayer } from "../store/navigation";

export function DeckItems(): ReactNode {
  const { edit, present } = deckMessages();
  const run = (): void =>
    attempt(
      present,
      import("./commands").then(({ presentOrExplain }) => presentOrExplain()),
    );
  return (
    <>
      <MenuItem onSelect={() => openLayer({ name: "deck" })}>{edit}</MenuItem>
      <MenuItem onSelect={run}>{present}</MenuItem>
    </>
  );
}
