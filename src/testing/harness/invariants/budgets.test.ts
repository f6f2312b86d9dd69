import { expect, it } from "vitest";
import type { ApiObject } from "../../../kubernetes/api/types";
import { SECOND } from "../../../machine/kernel/time";
import { ClusterHarness } from "../cluster-harness";
import { makePod } from "../scheduling";
import { Budgets } from "./budgets";
import { Ledger } from "./ledger";
import type { Change } from "./watcher";

const { cluster } = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });

/** Violations of a quota of one pod that is recounted at 100 s, with pods created at these seconds. */
function violations(createdAt: readonly number[]): string[] {
  const found: string[] = [];
  const ledger = new Ledger(cluster);
  const budgets = new Budgets(cluster, (_, evidence) => found.push(evidence), ledger);
  const write = (second: number, resource: string, next: ApiObject): void => {
    const subject = `${resource}/default/${next.metadata.name}`;
    const user = "system:kube-controller-manager";
    const change: Change = {
      at: second * SECOND,
      resource,
      subject,
      user,
      verb: "create",
      type: "create",
      prev: undefined,
      next,
    };
    ledger.note(change);
    budgets.changed(change);
  };
  const { metadata } = makePod("limits");
  const quota = { apiVersion: "v1", kind: "ResourceQuota", metadata, status: { hard: { pods: "1" } } };
  for (const second of [0, 100, ...createdAt].toSorted((a, b) => a - b)) {
    if (createdAt.includes(second)) write(second, "pods", makePod(`p${second}`));
    else write(second, "resourcequotas", quota);
  }
  return found;
}

it.each([
  [[90, 110], ["p110 is pod 2, limits allows 1"]],
  [[99, 110], []],
  [[101, 110], []],
  [[99, 110, 120], ["p120 is pod 3, limits allows 1"]],
])("tolerates a quota overrun only near a recount (pods created at %j seconds)", (createdAt, expected) => {
  expect(violations(createdAt)).toEqual(expected);
});
