import { expect, it, vi } from "vitest";
import { RequestRound } from "../../kubernetes/apiserver/request-round";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { isFromExec } from "./exec-requests";

const get = (resource: string) =>
  `curl -sk -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" ` +
  `https://kubernetes.default.svc/api/v1/namespaces/default/${resource}`;

it("attributes a pod's request to kubectl exec by its cause, not by its time", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" }, { rounds: true });
  const run = (line: string, seconds: number) => {
    world.do({ type: "shell", id: `${world.now}`, session: `${world.now}`, line, width: 80 });
    world.run(seconds * SECOND);
  };
  run(
    `kubectl run poller --image=nginx --command -- sh -c 'while true; do ${get("secrets")}; sleep 1; done'`,
    20,
  );
  const attributed = new Map<string, Set<boolean>>();
  const rounds = world.cluster.kernel.rounds!;
  const end = rounds.end.bind(rounds);
  vi.spyOn(rounds, "end").mockImplementation((round, ...rest) => {
    if (round instanceof RequestRound && round.sender?.name.endsWith(":default:default"))
      attributed.set(
        round.info.resource,
        (attributed.get(round.info.resource) ?? new Set()).add(isFromExec(round)),
      );
    return end(round, ...rest);
  });
  run(`kubectl exec poller -- sh -c '${get("configmaps")}; sleep 4; ${get("services")}'`, 8);
  expect(Object.fromEntries(attributed)).toEqual({
    configmaps: new Set([true]),
    services: new Set([true]),
    secrets: new Set([false]),
  });
});
