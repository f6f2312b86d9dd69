import { describe, expect, it } from "vitest";
import { nodes } from "../../api/kinds/node";
import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { pods } from "../../api/kinds/pod";
import { storageClasses } from "../../api/kinds/storage-class";
import type { Event, PersistentVolumeClaim, Pod } from "../../api/types";
import { fakeWorld } from "../../../testing/harness/fake-world";
import { runControllers } from "../../../testing/harness/run-controllers";
import { makeNode, makePod } from "../../../testing/harness/scheduling";
import { volumeBinder } from "../../controllers/volumes/binder";
import { schedulerProgram } from "../scheduler";

const ZONE = "topology.kubernetes.io/zone";

/** Sets up two nodes in two zones, the scheduler and the volume binder. */
function setup() {
  const world = fakeWorld();
  const { api } = world;
  world.node.start("kube-scheduler", schedulerProgram({ ip: world.master.ip }));
  runControllers(world, [volumeBinder]);
  for (const zone of ["a", "b"]) {
    const made = makeNode(`node-${zone}`, { labels: { [ZONE]: zone } });
    api.create(nodes, made);
    api.change("nodes", "", `node-${zone}`, (stored) => ({ ...stored, status: made.status }));
  }
  const classOf = (name: string, fields: object) =>
    api.create(storageClasses, {
      apiVersion: "storage.k8s.io/v1",
      kind: "StorageClass",
      metadata: { name },
      ...fields,
    });
  classOf("local", {
    provisioner: "kubernetes.io/no-provisioner",
    volumeBindingMode: "WaitForFirstConsumer",
  });
  classOf("made", { provisioner: "disks", volumeBindingMode: "WaitForFirstConsumer" });
  return {
    world,
    api,
    classOf,
    volume: (name: string, spec: object = {}, metadata = {}) =>
      api.create(persistentVolumes, {
        apiVersion: "v1",
        kind: "PersistentVolume",
        metadata: { name, ...metadata },
        spec: {
          capacity: { storage: "1Gi" },
          accessModes: ["ReadWriteOnce"],
          storageClassName: "local",
          ...spec,
        },
      }),
    claim: (name: string, spec: object = {}) =>
      api.create(persistentVolumeClaims, {
        apiVersion: "v1",
        kind: "PersistentVolumeClaim",
        metadata: { name, namespace: "default" },
        spec: {
          accessModes: ["ReadWriteOnce"],
          storageClassName: "local",
          resources: { requests: { storage: "1Gi" } },
          ...spec,
        },
      }),
    pod: (name: string, claimName: string, spec: object = {}) =>
      api.create(
        pods,
        makePod(name, { spec: { volumes: [{ name: "v", persistentVolumeClaim: { claimName } }], ...spec } }),
      ),
    nodeOf: (name: string) => api.get<Pod>("pods", "default", name)?.spec.nodeName ?? "",
    pvc: (name: string) => api.get<PersistentVolumeClaim>("persistentvolumeclaims", "default", name)!,
    failures: (name: string) =>
      api
        .all<Event>("events")
        .filter((e) => e.involvedObject.name === name && e.reason === "FailedScheduling")
        .map((e) => e.message),
  };
}

const only = (zone: string) => ({
  nodeAffinity: {
    required: { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: "In", values: [zone] }] }] },
  },
});

describe("a pod with a claim", () => {
  it("waits until the claim exists", () => {
    const { world, volume, claim, pod, nodeOf, failures } = setup();
    pod("app", "data");
    world.run(5);
    expect(failures("app")[0]).toMatch(
      /^0\/2 nodes are available: persistentvolumeclaim "data" not found\. not found$/,
    );
    volume("disk");
    claim("data");
    world.run(15);
    expect(nodeOf("app")).not.toBe("");
  });

  it("waits for an unbound Immediate claim", () => {
    const { world, claim, pod, failures } = setup();
    claim("data", { storageClassName: "" });
    pod("app", "data");
    world.run(5);
    expect(failures("app")[0]).toContain(
      "0/2 nodes are available: pod has unbound immediate PersistentVolumeClaims.",
    );
  });

  it("is scheduled to its volume's node after the claim is bound", () => {
    const { world, volume, claim, pod, nodeOf, pvc } = setup();
    volume("disk-b", only("b"));
    claim("data");
    world.run(3);
    expect(pvc("data").status.phase).toBe("Pending");
    pod("app", "data");
    world.run(5);
    expect(nodeOf("app")).toBe("node-b");
    expect(pvc("data")).toMatchObject({ spec: { volumeName: "disk-b" }, status: { phase: "Bound" } });
  });

  it("reports a missing or inaccessible volume", () => {
    const { world, volume, claim, pod, failures } = setup();
    claim("none");
    pod("first", "none");
    volume("disk-b", only("b"), { labels: { for: "b" } });
    claim("bound", { volumeName: "disk-b" });
    world.run(5);
    expect(failures("first")[0]).toContain(
      "0/2 nodes are available: 2 node(s) didn't find available persistent volumes to bind.",
    );
    pod("second", "bound", { nodeSelector: { [ZONE]: "a" } });
    world.run(5);
    expect(failures("second")[0]).toContain(
      "1 node(s) didn't match PersistentVolume's node affinity, " +
        "1 node(s) didn't match Pod's node affinity/selector.",
    );
  });

  it("sets the selected node, and is rescheduled if provisioning fails", () => {
    const { world, api, claim, pod, nodeOf, pvc, failures } = setup();
    claim("data", { storageClassName: "made" });
    pod("app", "data");
    world.run(3);
    const selected = () => pvc("data").metadata.annotations?.["volume.kubernetes.io/selected-node"];
    expect(selected()).toMatch(/^node-/);
    expect(nodeOf("app")).toBe("");
    api.change("persistentvolumeclaims", "default", "data", (obj) => ({
      ...obj,
      metadata: { ...obj.metadata, annotations: {} },
    }));
    world.run(2);
    expect(failures("app")).toEqual([
      'running PreBind plugin "VolumeBinding": binding volumes: provisioning failed for PVC "data"',
    ]);
    world.run(5);
    expect(selected()).toMatch(/^node-/);
  });

  it("waits while another pod uses its ReadWriteOncePod claim", () => {
    const { world, api, volume, claim, pod, nodeOf, failures } = setup();
    volume("disk", { accessModes: ["ReadWriteOncePod"] });
    claim("data", { accessModes: ["ReadWriteOncePod"] });
    pod("first", "data");
    world.run(5);
    pod("second", "data");
    world.run(5);
    expect(failures("second")[0]).toContain(
      "2 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode " +
        "already in-use by another pod.",
    );
    api.remove("pods", "default", "first");
    world.run(10);
    expect(nodeOf("second")).not.toBe("");
  });

  it("is scheduled according to its volume's zone label", () => {
    const { world, volume, claim, pod, nodeOf } = setup();
    volume("disk", {}, { labels: { [ZONE]: "a" } });
    claim("data", { volumeName: "disk" });
    world.run(2);
    pod("app", "data");
    world.run(3);
    expect(nodeOf("app")).toBe("node-a");
  });

  it("is requeued, not deleted, if preempted during volume binding", () => {
    const { world, api, claim, pod, nodeOf, pvc, failures } = setup();
    const containers = [{ name: "c", image: "c", resources: { requests: { cpu: "3" } } }];
    claim("data", { storageClassName: "made" });
    pod("app", "data", { containers });
    world.run(3);
    const node = pvc("data").metadata.annotations?.["volume.kubernetes.io/selected-node"] ?? "";
    const nodeSelector = { [ZONE]: node.replace("node-", "") };
    api.create(pods, makePod("vip", { priority: 100, spec: { containers, nodeSelector } }));
    world.run(3);
    expect(nodeOf("vip")).toBe(node);
    expect(api.get<Pod>("pods", "default", "app")?.metadata.deletionTimestamp).toBeUndefined();
    const preempted = api.all<Event>("events").find(({ reason }) => reason === "Preempted");
    expect(preempted?.message).toMatch(/^Preempted by pod \S+ on node \S+ \(in kube-scheduler memory\)\.$/);
    expect(failures("app")).toContain(
      'running PreBind plugin "VolumeBinding": binding volumes: context canceled',
    );
  });

  it("is not confused with a deleted pod of the same name", () => {
    const { world, api, claim, pod, nodeOf, pvc, failures } = setup();
    const containers = [{ name: "c", image: "c", resources: { requests: { cpu: "3" } } }];
    claim("data", { storageClassName: "made" });
    pod("app", "data", { containers });
    world.run(3);
    const node = pvc("data").metadata.annotations?.["volume.kubernetes.io/selected-node"] ?? "";
    api.remove("pods", "default", "app");
    pod("app", "data", { containers });
    world.run(3);
    expect(failures("app")).toEqual([]);
    // The waiting pod's resources stay reserved.
    const nodeSelector = { [ZONE]: node.replace("node-", "") };
    api.create(pods, makePod("other", { spec: { containers, nodeSelector } }));
    world.run(3);
    expect(nodeOf("other")).toBe("");
  });

  it("does not use a volume reserved for another pod", () => {
    const { world, volume, claim, pod, nodeOf, failures } = setup();
    volume("disk");
    claim("one");
    claim("two");
    world.run(2);
    pod("first", "one");
    pod("second", "two");
    world.run(10);
    expect([nodeOf("first"), nodeOf("second")].filter((name) => name !== "")).toHaveLength(1);
    expect([...failures("first"), ...failures("second")].join()).not.toContain("PreBind");
  });
});
