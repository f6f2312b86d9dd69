import { text } from "./text";
import { userActionText } from "./views";
import type { UserAction } from "../../scene/narration/user-actions";

interface Branch {
  readonly name: string;
  readonly last: UserAction | null;
}

/** A branch's user-assigned name, falling back to its last action. */
export const branchName = ({ name, last: action }: Branch): string =>
  name || (action ? userActionText(action) : text.branches.nothing);
