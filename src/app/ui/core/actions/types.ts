/** An action: one row of the registry from which menus, toolbar, palette, keys and help are made. */
import type { Entity } from "../navigation/entity-mark";
import type { MutableScene } from "../scene/indexed-scene";

/** The state available to an action. */
export interface ActionContext {
  readonly scene: MutableScene | null;
  /** The target: the entity whose menu is open, or else the selection. */
  readonly entity: Entity | null;
}

export interface Action {
  readonly id: string;
  /** Shared by actions that replace each other, so that their button keeps its focus. */
  readonly buttonKey?: string;
  /** The section in the help and the palette. */
  readonly group: "time" | "view" | "cluster" | "selected";
  readonly label: (context: ActionContext) => string;
  /** Shortcuts as the help shows them. `keys.ts` matches presses against these. */
  readonly keys?: readonly string[];
  /** Builds a label with the entity's name. If set, the palette offers the action for every entity. */
  readonly of?: (label: string, name: string) => string;
  /** Short label in the selection's card. Only the two or three most common actions have one. */
  readonly main?: (context: ActionContext) => string;
  /** Limits `main` to some entities. */
  readonly isMain?: (context: ActionContext) => boolean;
  /** Replaces `main` where there is space for plainer wording. */
  readonly plain?: (context: ActionContext) => string;
  /** Menus show this sign instead of the label, in the row of the previous item. At most two share a row. */
  readonly sign?: string;
  /** The equivalent kubectl command, if any. */
  readonly kubectl?: (context: ActionContext) => string;
  /** A one-line description. */
  readonly note?: string;
  /** Whether the action appears in this entity's menu. If absent, it appears in none. */
  readonly shown?: (context: ActionContext) => boolean;
  readonly enabled?: (context: ActionContext) => boolean;
  /** Disables the action by returning a reason, which menus and the palette show. */
  readonly disabledReason?: (context: ActionContext) => string | undefined;
  /**
   * The name of the entity that the action would currently damage, if any. Text intended for a terminal must not
   * trigger such an action, so its shortcut needs confirmation and menu typeahead skips it.
   */
  readonly harms?: (context: ActionContext) => string | undefined;
  /** The action rewinds or replaces the cluster, so the palette treats it like one that harms. */
  readonly discards?: true;
  readonly perform: (context: ActionContext) => void;
  /** Submenu items. */
  readonly children?: (context: ActionContext) => readonly Action[];
}
