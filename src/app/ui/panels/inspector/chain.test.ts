import { describe, expect, it } from "vitest";
import "../../../../engine/lazy/whole";
import { inspect } from "../../../../scene/inspection/inspect";
import type { InspectTarget } from "../../../../scene/inspection/inspect-types";
import { SceneBuilder } from "../../../../scene/scene-builder";
import { SECOND } from "../../../../machine/kernel/time";
import { ClusterHarness } from "../../../../testing/harness/cluster-harness";
import { causalChainOf } from "./chain";

/** Creates a test cluster whose story is recorded, and a function that returns a target's causal chain. */
function setup(): {
  readonly world: ClusterHarness;
  readonly keys: (target: InspectTarget, truth?: boolean) => readonly string[];
} {
  const world = new ClusterHarness();
  const builder = new SceneBuilder(world.cluster);
  const keys = (target: InspectTarget, truth = true): readonly string[] =>
    causalChainOf(builder.snapshot().captions, inspect(world.cluster, target).why, truth).map(
      ({ caption, action }) => (action ? `${action.key} ${caption.key}` : caption.key),
    );
  return { world, keys };
}

describe("causal chain", () => {
  it("traces a new pod back to the power-off, or only as far as the cluster knows", () => {
    const { world, keys } = setup();
    const pods = (): readonly string[] =>
      [...world.cluster.recorded.pods.values()]
        .filter(({ metadata }) => metadata.name.startsWith("web-"))
        .map(({ metadata }) => metadata.uid);
    const before = pods();
    world.do({ type: "power-off", host: "worker-2" });
    world.run(400 * SECOND);
    const uid = pods().find((one) => !before.includes(one)) ?? "";
    const known = [
      "node-silent",
      "node-tainted",
      "pods-evicted",
      "pods-created",
      "pods-placed",
      "pods-ready",
    ];
    expect(keys({ kind: "pod", uid })).toEqual(["you-cut-power power-lost", ...known]);
    expect(keys({ kind: "pod", uid }, false)).toEqual(known);
    expect(keys({ kind: "host", host: "worker-2" })).toEqual([
      "you-cut-power power-lost",
      ...known.slice(0, 2),
    ]);
  });

  it("omits other effects of the same command line and other pods of the same kubelet", () => {
    const { world, keys } = setup();
    const line =
      "kubectl create deployment shop --image=nginx --replicas=6; kubectl run typo --image=ngnix; " +
      "kubectl run ends --image=busybox -- sh -c 'exit 1'; kubectl run good --image=nginx:1.28; " +
      "kubectl run nothing --image=busybox -- /app/run";
    world.do({ type: "shell", id: "line", session: "main", line, width: 80 });
    world.run(40 * SECOND);
    for (const name of ["typo", "ends", "good", "nothing"]) {
      const pod = [...world.cluster.recorded.pods.values()].find(({ metadata }) => metadata.name === name);
      const last = name === "good" ? "pods-ready" : "pods-waiting";
      const chain = keys({ kind: "pod", uid: pod?.metadata.uid ?? "" });
      expect([name, ...new Set(chain)]).toEqual([name, "you-typed pods-created", "pods-placed", last]);
      expect(chain.length, name).toBeLessThan(5);
    }
  });

  it("traces a rejection back to its request", () => {
    const { world, keys } = setup();
    const body = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "Not A Name" } };
    world.request({ method: "POST", path: "/api/v1/namespaces/default/configmaps", body });
    expect(keys({ kind: "host", host: "workstation" })).toEqual(["you-sent refused"]);
  });

  it("reports a lost quorum", () => {
    const { world, keys } = setup();
    for (const host of ["master-1", "master-2"]) world.do({ type: "power-off", host });
    world.run(5 * SECOND);
    const chain = keys({ kind: "process", host: "master-3", process: "etcd" });
    expect(chain.at(-1)).toBe("quorum-lost");
    expect(chain[0]).toBe("you-cut-power power-lost");
  });
});
