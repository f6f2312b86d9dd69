import { Lazy } from "../../shared/lazy";
import type { joiningEtcd } from "./join";
import type { handleMemberRequest, validateChange } from "./reconfiguration";

/** Only an administrator's commands change the membership, so this code loads with the shell. */
export const lazyMembership = new Lazy<{
  readonly joiningEtcd: typeof joiningEtcd;
  readonly handleMemberRequest: typeof handleMemberRequest;
  readonly validateChange: typeof validateChange;
}>("etcd's membership changes");
