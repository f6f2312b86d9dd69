import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { SceneBuilder } from "../scene-builder";
import { lookInside } from "./inside";

type Act = (world: ClusterHarness) => unknown;

function simulate(act: Act, seconds: number) {
  const world = new ClusterHarness({ masters: 1 }, { rounds: true });
  const builder = new SceneBuilder(world.cluster);
  const from = world.now;
  act(world);
  world.run(seconds * SECOND);
  const look = (more: object) => lookInside(world.cluster, { component: "kube-apiserver", ...more })!;
  const nameOf = ({ component, loop }: { component: string; loop: string }) =>
    component.endsWith("manager") ? loop.replace("-controller", "") : component;
  const told = builder.snapshot().captions.filter(({ at, weight }) => at >= from && weight > 0);
  return {
    trail: look({ withTrail: true }).trail.map(nameOf).join(" "),
    how: Object.fromEntries(told.map(({ key, id, at }) => [key, nameOf(look({ behind: { fact: id, at } }))])),
  };
}

const typing =
  (line: string): Act =>
  (world) =>
    world.do({ type: "shell", id: "a", session: "a", line, width: 80 });

it.each<Act>([(world) => world.scale("web", 4), typing("kubectl scale deployment web --replicas=4")])(
  "follows a scale-up through all components, and finds each caption's round %#",
  (act) => {
    const { trail, how } = simulate(act, 10);
    expect(trail).toBe(
      "kube-apiserver etcd deployment replicaset kube-scheduler kubelet endpointslice kube-proxy",
    );
    expect(how).toMatchObject({
      "deployment-scaled": "kube-apiserver",
      "replicaset-scaled": "deployment",
      "pods-created": "replicaset",
      "pods-placed": "kube-scheduler",
      "pods-ready": "kubelet",
    });
  },
);

it.each(["kubectl run Bad_Name --image=nginx", "kubectl get pods --as=eve", "kubectl get pods"])(
  "the trail of `%s` ends at the API server",
  (line) => expect(simulate(typing(line), 3).trail).toBe("kube-apiserver"),
);

it("follows a worker failure from its detection to the new pod", () => {
  const { trail, how } = simulate((world) => world.do({ type: "power-off", host: "worker-2" }), 380);
  expect(trail).toMatch(
    /^node-lifecycle .*kube-proxy .*taint-eviction .*replicaset .*kube-scheduler kubelet/,
  );
  expect(how).toMatchObject({ "node-silent": "node-lifecycle", "pods-evicted": "taint-eviction" });
});

it("attributes no earlier fault to a command, and no unrelated round to a fault's caption", () => {
  const world = new ClusterHarness({ masters: 1 }, { rounds: true });
  world.do({ type: "power-off", host: "worker-2" });
  const behind = { fact: world.cluster.kernel.trace.lastFact, at: world.now };
  const follow = (line: string) => {
    world.do({ type: "shell", id: line, session: "a", line, width: 80 });
    world.run(70 * SECOND);
    return lookInside(
      world.cluster,
      { component: "kubelet", host: "worker-2", behind, withTrail: true },
      true,
    );
  };
  expect(follow("ls")).toMatchObject({ trail: [], trailState: "over", round: undefined, isForgotten: false });
  expect(follow("kubectl get pods")).toMatchObject({
    trail: [{ component: "kube-apiserver" }],
    trailState: "over",
  });
  for (const component of ["kubelet", "kube-controller-manager"] as const)
    expect(lookInside(world.cluster, { component, loop: "nonsense" })?.round).toBeDefined();
});
