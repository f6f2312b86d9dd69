import type { PolicyHop } from "../../shared/contracts/request-trace";
import type { Host, Packet } from "../../machine/kernel/host";
import { objectKey } from "../../kubernetes/api/objects/meta";
import { fitsPeer, rulesOf } from "../../kubernetes/api/objects/policy-evaluation";
import { Firewall, type Explanation } from "../../kubernetes/node/policy/firewall";
import { denialOf } from "../diagnosis/policy";
import type { HopDetails } from "./hop-list";

function matchOf({ allowedBy, inputs: [policies, contact, labelsOf] }: Explanation): PolicyHop["match"] {
  const policy = policies.find((one) => objectKey(one) === allowedBy?.policy);
  const rule = policy && allowedBy && rulesOf(policy, contact.way)[allowedBy.rule];
  if (!rule) return undefined;
  const peer = rule.peers.findIndex((one) => fitsPeer(policy, one, contact, labelsOf));
  return { peer, peerCount: rule.peers.length, hasPorts: rule.ports.length > 0 };
}

/** The verdict of a host's packet filter; undefined if no policy selects the pod. */
export function policyHop(
  host: Host,
  packet: Packet,
  incoming: boolean,
  blockedBy: unknown,
): HopDetails | undefined {
  const allowed = blockedBy === undefined;
  const verdict = Firewall.of(host)?.explain(packet, incoming);
  if (verdict === undefined)
    return allowed ? undefined : { kind: "route", cause: "unreachable", reason: "firewall" };
  const direction = incoming ? "ingress" : "egress";
  const { inputs, ...applied } = verdict;
  const hop = { kind: "policy", direction, allowed, ...applied } as const;
  if (allowed) return { ...hop, match: matchOf(verdict) };
  const denial = denialOf(...inputs);
  return { ...hop, allowedBy: undefined, closest: denial?.policy, denial, cause: `policy-${direction}` };
}
