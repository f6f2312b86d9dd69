/** Decides which messages are tokens, and what those say. Only names and a few numbers are quoted. */
import type { MessageType } from "../../kubernetes/raft/types";
import type { TokenLabel } from "../../shared/contracts/flights";
import { at, textIn } from "../../shared/data/record";
import type { ApiRequest, WatchEvent } from "../../shared/http/http";
import { nameLabel } from "../flights/token-label";
import type { MessageToken } from "../model/network";
import { shortPodName } from "../pod-name";

/** The parts of a request's path. */
export interface ApiTarget {
  readonly resource: string;
  readonly namespace: string | undefined;
  readonly name: string | undefined;
  readonly sub: string | undefined;
}

function requestLabel({ method, body }: ApiRequest, target: ApiTarget): TokenLabel {
  const { resource, namespace, name = "", sub } = target;
  const kind = textIn(body, "kind");
  const replicas = at(body, "spec.replicas");
  const short = resource === "pods" && name !== "" ? shortPodName(name) : undefined;
  if (resource === "leases" && namespace === "kube-node-lease" && method === "PUT")
    return { key: "heartbeat" };
  if (method === "DELETE" || sub === "eviction") return { key: "delete", name: short ?? resource };
  if (sub === "binding") return { key: "field", field: "node", value: textIn(at(body, "target"), "name") };
  if (method === "POST") return { key: "create", name: kind || resource };
  if (typeof replicas === "number" && (sub === "scale" || (method === "PATCH" && !sub)))
    return { key: "field", field: "replicas", value: `${replicas}` };
  return { key: "name", name: short ?? (kind || resource) };
}

/** Events only report what other writes did. */
export const requestToken = (request: ApiRequest, target: ApiTarget): MessageToken | undefined =>
  request.method === "GET" || target.resource === "events"
    ? undefined
    : { kind: "write", label: requestLabel(request, target) };

export const watchToken = ({ type, object }: WatchEvent): MessageToken | undefined =>
  type === "BOOKMARK" || type === "ERROR"
    ? undefined
    : { kind: "watch", label: nameLabel(textIn(object, "kind"), textIn(at(object, "metadata"), "name")) };

export function raftToken(type: MessageType, entries: number, isRejected: boolean): MessageToken | undefined {
  if (type === "MsgProp") return { kind: "forward" };
  if (type === "MsgApp" && entries > 0) return { kind: "replicate" };
  if (type === "MsgVote") return { kind: "vote", label: { key: "vote-request" } };
  // A pre-vote has no token, since its members would seem to vote twice.
  return type === "MsgVoteResp" && !isRejected ? { kind: "vote", label: { key: "vote" } } : undefined;
}
