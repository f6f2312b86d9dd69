/** An action: one row of the registry from which menus, toolbar, palette, keys and help are made. */
import type { Entity } from "../store/entity-mark";
import type { LiveScene } from "../store/fold";

/** What an action may look at when it is offered or done. */
export interface ActionContext {
  readonly scene: LiveScene | null;
  /** What it acts on: what the menu was opened on, else what is selected. */
  readonly entity: Entity | null;
}

export interface Action {
  readonly id: string;
  /** Where help and palette list it. */
  readonly group: "time" | "view" | "cluster" | "selected";
  readonly label: (context: ActionContext) => string;
  /** Keys as help shows them; `keys.ts` finds the action of a press by them. */
  readonly keys?: readonly string[];
  /** Its label where the thing itself is not in sight, by the thing's name: then it is offered for all of them. */
  readonly of?: (label: string, name: string) => string;
  /** Its short word beside what is selected; only the two or three that are mostly done have one. */
  readonly main?: (context: ActionContext) => string;
  /** Instead of `main` where there is room for plainer words. */
  readonly plain?: (context: ActionContext) => string;
  /** The same with kubectl, where there is such a command. */
  readonly kubectl?: (context: ActionContext) => string;
  /** One line on what it is. */
  readonly note?: string;
  /** Shown for this entity at all? Absent = for none in particular. */
  readonly shown?: (context: ActionContext) => boolean;
  readonly enabled?: (context: ActionContext) => boolean;
  /**
   * What loses something by it, by name; undefined: nothing does, as things stand. Nobody may do that by typing a
   * line that was meant for a terminal: its key asks first, and menus do not find it by its letter.
   */
  readonly harms?: (context: ActionContext) => string | undefined;
  readonly perform: (context: ActionContext) => void;
  /** More rows, opened from this one. */
  readonly children?: (context: ActionContext) => readonly Action[];
}
