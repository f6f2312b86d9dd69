/** A bug in a simulated component crashes it like a real one, and the cluster keeps running. */
import { expect, it, vi } from "vitest";
import type { Pod } from "../../kubernetes/api/types";
import { CONTROLLERS } from "../../kubernetes/controllers/table";
import { SECOND } from "../../machine/kernel/time";
import { Cluster } from "../cluster";
import type { WorkstationResponse } from "../machines/workstation";

const MANAGER = "/api/v1/namespaces/kube-system/pods/kube-controller-manager-master-1";
const config = { seed: 1, masters: 1, workers: 1, cloud: false, workload: "none", traffic: 0 } as const;

/** Boots a cluster whose controller manager throws when it first becomes leader. */
function boot(errorMessage: string) {
  const faults: string[] = [];
  const [controller] = CONTROLLERS;
  vi.spyOn(controller!, "make").mockImplementationOnce(() => {
    throw new TypeError(errorMessage);
  });
  const onFault = (error: Error, program: string): void => void faults.push(`${program}: ${error.message}`);
  const cluster = new Cluster(config, { onFault });
  cluster.boot();
  return { cluster, faults };
}

function get(cluster: Cluster, path: string): unknown {
  let received: WorkstationResponse | undefined;
  cluster.kernel.external(() => cluster.submit({ method: "GET", path }, (a) => (received = a)));
  cluster.kernel.runUntil(cluster.kernel.now + SECOND);
  return received?.body;
}

it("restarts a component that throws, with a run hash independent of the error message", () => {
  const { cluster, faults } = boot("x is undefined");
  expect(faults).toEqual(["master-1/kube-controller-manager: x is undefined"]);
  expect(cluster.hash()).toBe(boot("undefined is not an object (evaluating 'x')").cluster.hash());

  const { status } = get(cluster, MANAGER) as Pod;
  expect(status?.containerStatuses?.[0]).toMatchObject({
    ready: true,
    restartCount: 1,
    lastState: { terminated: { exitCode: 2, reason: "Error" } },
  });
  expect(get(cluster, `${MANAGER}/log?previous=true`)).toMatch(
    /\npanic: an internal error in Kubarium, not in this program\n\ngoroutine 1 \[running\]:\n$/,
  );
});
