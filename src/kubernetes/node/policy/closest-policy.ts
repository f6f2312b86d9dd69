/** Finds the NetworkPolicy that was most likely meant to allow a blocked connection. */
import type { NetworkPolicy, NetworkPolicyPeer } from "../../api/types";
import { fitsPeer, fitsPort, rulesOf, type Contact, type LabelsOf, type Rule } from "./evaluate";

/**
 * Naming the peer or the port shows the author's intent. Admitting every peer shows little, because the usual rule for
 * DNS does so too.
 */
const SCORES = { namedPeer: 8, namedPort: 6, anyPort: 2, namedPods: 2, anyPeer: 1 } as const;

const isNarrow = (selector: NetworkPolicyPeer["podSelector"]): boolean =>
  Object.keys(selector?.matchLabels ?? {}).length + (selector?.matchExpressions?.length ?? 0) > 0;

const namesPeer = ({ podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer): boolean =>
  ipBlock ? !ipBlock.cidr.endsWith("/0") : isNarrow(podSelector) || isNarrow(namespaceSelector);

function scoreOf(
  policy: NetworkPolicy,
  { peers, ports }: Rule,
  contact: Contact,
  labelsOf: LabelsOf,
): number {
  const matching = peers.filter((peer) => fitsPeer(policy, peer, contact, labelsOf));
  const admitsPeer = peers.length === 0 || matching.length > 0;
  // The right port with the wrong protocol counts too.
  const namesPort = ports.some(
    (port) => port.port !== undefined && fitsPort(port, { ...contact, protocol: port.protocol ?? "TCP" }),
  );
  const admitsPort = ports.length === 0 || ports.some((port) => fitsPort(port, contact));
  return (
    (matching.some(namesPeer) ? SCORES.namedPeer : admitsPeer ? SCORES.anyPeer : 0) +
    (namesPort ? SCORES.namedPort : admitsPort ? SCORES.anyPort : 0) +
    (isNarrow(policy.spec.podSelector) ? SCORES.namedPods : 0)
  );
}

/** A policy without rules comes last. Of equally close policies, the first is returned. */
export function closestPolicy(
  policies: readonly NetworkPolicy[],
  contact: Contact,
  labelsOf: LabelsOf,
): NetworkPolicy | undefined {
  const closeness = (policy: NetworkPolicy): number =>
    Math.max(-1, ...rulesOf(policy, contact.way).map((rule) => scoreOf(policy, rule, contact, labelsOf)));
  return policies.toSorted((a, b) => closeness(b) - closeness(a))[0];
}
