/** Cutting and healing wires with the pointer. */
import { attempt } from "../../../core/actions/requests";
import { text } from "../../../../i18n/text";
import { run } from "../../../core/session/session-transport";

/** Reconnects two hosts. "*" means all hosts. */
export const heal = (a: string, b: string): void => attempt(text.menu.heal, run({ type: "heal", a, b }));

export function cutAll(parted: readonly (readonly [string, string])[]): void {
  for (const [a, b] of parted) attempt(text.menu.cut, run({ type: "cut", a, b, direction: "both" }));
}
