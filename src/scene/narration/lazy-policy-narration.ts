/** Captions and explanations for NetworkPolicies. Loaded lazily, since few clusters have any. */
import { Lazy } from "../../shared/lazy";
import type { Cluster } from "../../cluster/cluster";
import type { FirewallNarrator, policiesBlockingUsers } from "../views/firewall-narrator";
import type { guardsOf, explainPolicy, whyShutOut, whyStopped } from "../why/policy";

export interface PolicyNarration {
  readonly Doors: typeof FirewallNarrator;
  readonly shutOutBy: typeof policiesBlockingUsers;
  readonly guardsOf: typeof guardsOf;
  readonly whatPolicySays: typeof explainPolicy;
  readonly whyShutOut: typeof whyShutOut;
  readonly whyStopped: typeof whyStopped;
}

export const lazyPolicyNarration = new Lazy<PolicyNarration>("the NetworkPolicy captions");

/** undefined while there are no NetworkPolicies. */
export const policyNarrationOf = ({ recorded }: Cluster): PolicyNarration | undefined =>
  recorded.networkPolicies.size === 0 ? undefined : lazyPolicyNarration.get();
