import { text } from "./text";
import { userActionText } from "./views";
import type { UserAction } from "../../scene/narration/user-actions";

interface Branch {
  readonly name: string;
  readonly deed: UserAction | null;
}

/** A branch's user-assigned name, falling back to its first action. */
export const branchName = ({ name, deed: action }: Branch): string =>
  name || (action ? userActionText(action) : text.branches.nothing);
