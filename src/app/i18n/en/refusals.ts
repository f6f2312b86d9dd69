/** English predicates for a request that the API server rejects. */
import type { RefusalReason } from "../refusal";

export const REFUSALS: Readonly<Record<RefusalReason, string>> = {
  policy: "rejects the request: it violates a policy",
  quota: "rejects the request: it violates a quota",
  unknown: "rejects the request: you are not authenticated",
  forbidden: "rejects the request: you are not authorized",
  missing: "cannot find the requested resource",
  exists: "rejects the request: the name is taken",
  conflict: "rejects the request: it conflicts with another change",
  unstarted: "reports that the container has not started",
  invalid: "rejects the request as invalid",
  budget: "rejects the eviction: too few pods would be left",
  etcd: "got no response from etcd",
  space: "cannot store the change: etcd is full",
  failed: "could not process your request",
  other: "rejects your request",
};
