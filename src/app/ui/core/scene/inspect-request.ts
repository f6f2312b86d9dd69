import type { RequestOf } from "../../../worker/protocol/protocol";

export const inspectRequest = (
  target: RequestOf<"inspect">["target"],
  at: number | undefined,
  isBrief = false,
): RequestOf<"inspect"> => ({
  t: "inspect",
  target,
  ...(at !== undefined && { at }),
  ...(isBrief && { isBrief }),
});
