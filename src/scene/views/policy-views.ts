import { selectsPod } from "../../kubernetes/api/objects/policy-selection";
import type { NetworkPolicy } from "../../kubernetes/api/types";
import type { Recorded } from "../../cluster/recorded";
import type { PolicyView } from "../model/network";

/** Views of NetworkPolicies and the pods they select, recomputed only when the etcd revision changes. */
export class PolicyViews {
  readonly #recorded: Recorded;
  #revision = -1;
  #views: ReadonlyMap<string, PolicyView> = new Map();

  constructor(recorded: Recorded) {
    this.#recorded = recorded;
  }

  build(): ReadonlyMap<string, PolicyView> {
    const { networkPolicies, revision } = this.#recorded;
    if (revision === this.#revision || networkPolicies.size + this.#views.size === 0) return this.#views;
    this.#revision = revision;
    const views = [...networkPolicies.values()].map((policy) => this.#view(policy));
    this.#views = new Map(views.map((view) => [view.id, view]));
    return this.#views;
  }

  #view(policy: NetworkPolicy): PolicyView {
    const { namespace, name } = policy.metadata;
    const selected = [...this.#recorded.pods.values()].filter((pod) => selectsPod(policy, pod));
    return {
      id: `${namespace}/${name}`,
      namespace,
      name,
      pods: selected.map(({ metadata }) => metadata.uid),
    };
  }
}
