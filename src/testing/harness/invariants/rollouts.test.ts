import { expect, it } from "vitest";
import type { ReplicaSet } from "../../../kubernetes/api/types";
import { ClusterHarness } from "../cluster-harness";
import { Ledger } from "./ledger";
import { Rollouts } from "./rollouts";
import type { Change } from "./watcher";

const { cluster } = new ClusterHarness({ masters: 1, workers: 1 });

/**
 * Scales an available ReplicaSet to zero and returns the violations. The arguments are a second ReplicaSet's size and
 * desired-replicas annotation.
 */
function violations(replicas: number, desired: number): string[] {
  const found: string[] = [];
  const ledger = new Ledger(cluster);
  const rollouts = new Rollouts(cluster, (invariant) => found.push(invariant), ledger);
  const write = (prev: ReplicaSet | undefined, next: ReplicaSet): void => {
    const change: Change = {
      at: 0,
      resource: "replicasets",
      subject: `replicasets/default/${next.metadata.name}`,
      user: "system:kube-controller-manager",
      verb: prev === undefined ? "create" : "update",
      type: prev === undefined ? "create" : "update",
      prev,
      next,
    };
    ledger.note(change);
    rollouts.changed(change);
  };
  const web = ledger.all<ReplicaSet>("replicasets").find(({ metadata }) => metadata.namespace === "default");
  if (web === undefined) throw new Error("the default workload has no ReplicaSet");
  const annotations = { "deployment.kubernetes.io/desired-replicas": String(desired) };
  write(undefined, {
    ...web,
    metadata: { ...web.metadata, name: "other", uid: "other", annotations },
    spec: { ...web.spec, replicas },
    status: { replicas: 0 },
  });
  write(web, { ...web, spec: { ...web.spec, replicas: 0 } });
  return found;
}

it.each([
  [1, 3, ["a rolling update keeps its availability"]],
  [0, 5, ["a rolling update keeps its availability"]],
  [1, 5, []],
])(
  "exempts only a scale-down of the Deployment: %i replicas, sized for %i",
  (replicas, desired, expected) => {
    expect(violations(replicas, desired)).toEqual(expected);
  },
);
