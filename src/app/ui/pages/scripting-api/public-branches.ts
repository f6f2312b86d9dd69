/** The session's branches as scripts see them, with English labels. */
import { views } from "../../../i18n/en/views";
import { userActionText } from "../../../i18n/views";
import type { BranchesView, BranchView } from "../../../worker/protocol/protocol";

export interface PublicBranches extends Pick<BranchesView, "current"> {
  /** `label`: the first action after the branch point; "" if there is none. */
  readonly branches: readonly (BranchView & { readonly label: string })[];
}

export const toPublicBranches = ({ current, branches }: BranchesView): PublicBranches => ({
  current,
  branches: branches.map((one) => ({ ...one, label: one.deed ? userActionText(one.deed, views) : "" })),
});
