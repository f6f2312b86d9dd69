import { describe, expect, it } from "vitest";
import type {
  ApiList,
  Event,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  VolumeAttachment,
} from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { KubectlStation } from "../../testing/harness/kubectl";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const CLAIM = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "5Gi" } } };

function setup(config: ConstructorParameters<typeof ClusterHarness>[0] = {}) {
  const world = new ClusterHarness({ masters: 1, workload: "none", ...config });
  const kubectl = new KubectlStation(world);
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- objects of any kind
  const list = <T>(path: string): readonly T[] => (world.get(path).body as ApiList<T>).items;
  world.until("there is a class", () => list("/apis/storage.k8s.io/v1/storageclasses").length > 0);
  const apply = (...objects: object[]) => {
    const stdin = objects.map((object) => JSON.stringify(object)).join("\n---\n");
    const done = kubectl.run("apply -f -", { stdin });
    expect(done.err).toBe("");
  };
  const claim = (name: string, spec: object = {}) => ({
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name },
    spec: { ...CLAIM, ...spec },
  });
  const pod = (name: string, claimName: string, spec: object = {}) => ({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name },
    spec: {
      containers: [{ name: "c", image: "nginx", volumeMounts: [{ name: "data", mountPath: "/data" }] }],
      volumes: [{ name: "data", persistentVolumeClaim: { claimName } }],
      ...spec,
    },
  });
  const pods = () => list<Pod>("/api/v1/namespaces/default/pods");
  const claims = () => list<PersistentVolumeClaim>("/api/v1/namespaces/default/persistentvolumeclaims");
  const volumes = () => list<PersistentVolume>("/api/v1/persistentvolumes");
  const eventsOf = (name: string) =>
    list<Event>("/api/v1/namespaces/default/events")
      .filter((event) => event.involvedObject.name === name)
      .map((event) => `${event.reason}: ${event.message}`);
  const running = (name: string) => () =>
    pods().some((p) => p.metadata.name === name && p.status.phase === "Running");
  return { world, kubectl, list, apply, claim, pod, pods, claims, volumes, eventsOf, running };
}

describe("in the cloud", () => {
  it("provisions a disk where the claim's first pod runs, and deletes it with the claim", () => {
    const { world, kubectl, apply, claim, pod, pods, volumes, eventsOf, running } = setup();
    expect(kubectl.run("get sc").out.replace(/ +/g, " ")).toMatch(
      /^standard \(default\) disk\.csi\.kubarium\.dev Delete WaitForFirstConsumer true \d+/m,
    );
    apply(claim("data"));
    world.run(3 * SECOND);
    expect(kubectl.run("get pvc").out.replace(/ +/g, " ")).toMatch(/^data Pending standard <unset> \d+s/m);
    apply(pod("db", "data"));
    world.until("the pod runs", running("db"));
    const [volume] = volumes();
    const name = volume?.metadata.name ?? "";
    expect(volume).toMatchObject({
      spec: { capacity: { storage: "5Gi" }, csi: { driver: "disk.csi.kubarium.dev", volumeHandle: name } },
      status: { phase: "Bound" },
    });
    expect(eventsOf("data").toSorted()).toEqual([
      expect.stringMatching(/^ExternalProvisioning: Waiting for a volume to be created/),
      'Provisioning: External provisioner is provisioning volume for claim "default/data"',
      `ProvisioningSucceeded: Successfully provisioned volume ${name}`,
      "WaitForFirstConsumer: waiting for first consumer to be created before binding",
    ]);
    expect(eventsOf("db")).toContain(
      `SuccessfulAttachVolume: AttachVolume.Attach succeeded for volume "${name}" `,
    );
    const node = pods()[0]?.spec.nodeName ?? "";
    expect(kubectl.run("get volumeattachments").out.replace(/ +/g, " ")).toMatch(
      new RegExp(`^csi-[0-9a-f]{64} disk\\.csi\\.kubarium\\.dev ${name} ${node} true \\d+s`, "m"),
    );
    const nodes = kubectl.run("get csinodes").out.replace(/ +/g, " ");
    expect(nodes).toMatch(/^worker-1 1 \d+s/m);
    expect(kubectl.run("describe csinode worker-1").out).toMatch(
      /disk\.csi\.kubarium\.dev:\n +Node ID: +worker-1/,
    );
    // A claim in use remains until its pod is gone. Then its disk is deleted too.
    kubectl.run("delete pvc data --wait=false");
    world.run(5 * SECOND);
    expect(kubectl.run("get pvc").out).toMatch(/^data +Terminating/m);
    kubectl.run("delete pod db");
    world.until("the disk is gone", () => volumes().length === 0, 120 * SECOND);
    expect(kubectl.run("get volumeattachments").err).toBe("No resources found\n");
  });

  it("attaches a disk to one node at a time, and moves it when its pod is gone", () => {
    const { world, kubectl, apply, claim, pod, list, eventsOf, running } = setup({ workers: 4 });
    const at = (name: string) => ({ nodeSelector: { "kubernetes.io/hostname": name } });
    apply(claim("data"), pod("first", "data", at("worker-1")));
    world.until("the first runs", running("first"));
    // worker-4 is in the same zone as worker-1.
    apply(pod("second", "data", at("worker-4")));
    const [volume] = list<PersistentVolume>("/api/v1/persistentvolumes");
    const error =
      `FailedAttachVolume: Multi-Attach error for volume "${volume?.metadata.name}" ` +
      "Volume is already used by pod(s) first";
    world.until("the second is told", () => eventsOf("second").includes(error));
    kubectl.run("delete pod first");
    const attachments = () => list<VolumeAttachment>("/apis/storage.k8s.io/v1/volumeattachments");
    world.until("the disk moves on", () =>
      attachments().some((a) => a.spec.nodeName === "worker-4" && a.status.attached),
    );
    world.until("the second runs", running("second"));
    expect(attachments()).toHaveLength(1);
  });

  it("gives a recreated claim a new disk, and deletes the old one", () => {
    const { world, kubectl, apply, claim, pod, volumes, running } = setup({ workers: 1 });
    apply(claim("data"), pod("db", "data"));
    world.until("the first runs", running("db"));
    const [first] = volumes();
    kubectl.run("delete pod db --grace-period=1");
    kubectl.run("delete pvc data");
    apply(claim("data"), pod("db", "data"));
    world.until("the second runs", running("db"));
    world.until("the first disk is gone", () => volumes().length === 1, 300 * SECOND);
    expect(volumes()[0]?.metadata.name).not.toBe(first?.metadata.name);
  });

  it("does not attach a deleted volume for another pod, and reports why", () => {
    const { world, kubectl, apply, claim, pod, volumes, eventsOf, running } = setup({ workers: 4 });
    const at = (name: string) => ({ nodeSelector: { "kubernetes.io/hostname": name } });
    apply(claim("data"), pod("first", "data", at("worker-1")));
    world.until("the first runs", running("first"));
    const name = volumes()[0]?.metadata.name;
    kubectl.run(`delete pv ${name} --wait=false`);
    kubectl.run("delete pod first --grace-period=1");
    apply(pod("second", "data", at("worker-4")));
    const why = `AttachVolume.Attach failed for volume "${name}" : PersistentVolume "${name}" is marked for deletion`;
    world.until("the second is told", () => eventsOf("second").includes(`FailedAttachVolume: ${why}`));
    kubectl.run("delete pod second --grace-period=1");
    kubectl.run("delete pvc data");
    world.until("the volume is gone", () => volumes().length === 0);
    world.run(60 * SECOND);
    expect(kubectl.run("get volumeattachments").err).toBe("No resources found\n");
  });

  it("keeps a disk attached to a dead node until the node is marked out of service", () => {
    const { world, kubectl, apply, claim, pod, list, running } = setup({ workers: 4 });
    const at = (name: string) => ({ nodeSelector: { "kubernetes.io/hostname": name } });
    apply(claim("data"), pod("first", "data", at("worker-1")));
    world.until("the first runs", running("first"));
    world.do({ type: "power-off", host: "worker-1" });
    apply(pod("second", "data", at("worker-4")));
    world.run(420 * SECOND);
    const places = () =>
      list<VolumeAttachment>("/apis/storage.k8s.io/v1/volumeattachments").map(({ spec }) => spec.nodeName);
    expect(places()).toEqual(["worker-1"]);
    kubectl.run("taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
    world.until("the disk moves on", () => places().join() === "worker-4");
    world.until("the second runs", running("second"));
  });

  it("emits one event per disk for a pod with two disks", () => {
    const { world, kubectl, apply, claim, pod, pods, list, running } = setup({ workers: 1 });
    const volumes = ["a", "b"].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
    apply(claim("a"), claim("b"));
    apply(pod("db", "a", { containers: [{ name: "c", image: "nginx" }], volumes }));
    world.until("the pod runs", running("db"));
    for (const effect of ["add=:PreferNoSchedule", "add-"]) {
      kubectl.run(`taint node ${pods()[0]?.spec.nodeName} ${effect}`);
      world.run(5 * SECOND);
    }
    world.do({ type: "crash-process", host: "master-1", process: "kube-controller-manager" });
    world.run(60 * SECOND);
    const events = list<Event>("/api/v1/namespaces/default/events");
    const attached = events.filter(({ reason }) => reason === "SuccessfulAttachVolume");
    expect(attached.map(({ count }) => count)).toEqual([1, 1]);
  });

  it("retries a failed detach with backoff", () => {
    const { world, kubectl, apply, claim, pod, list, running } = setup({ workers: 1 });
    apply(claim("data"), pod("db", "data"));
    world.until("the pod runs", running("db"));
    kubectl.run("delete volumeattachments --all --wait=false");
    const tries = new Set<string>();
    for (let second = 0; second < 90; second++) {
      world.run(SECOND);
      const [attachment] = list<VolumeAttachment>("/apis/storage.k8s.io/v1/volumeattachments");
      const time = attachment?.status.detachError?.time;
      if (time !== undefined) tries.add(time);
    }
    expect(tries.size).toBeGreaterThan(2);
    expect(tries.size).toBeLessThan(8);
  });

  it("fails to provision a claim with a selector, and leaves its pod Pending", () => {
    const { world, apply, claim, pod, eventsOf, pods } = setup();
    apply(claim("shared", { selector: { matchLabels: { fast: "yes" } } }), pod("web", "shared"));
    world.run(20 * SECOND);
    expect(pods()[0]?.status.phase).toBe("Pending");
    expect(eventsOf("shared").find((text) => text.startsWith("ProvisioningFailed"))).toMatch(
      /^ProvisioningFailed: failed to provision volume with StorageClass "standard": claim Selector is not supported/,
    );
  });

  it("provisions and deletes disks for the classes of other clouds", () => {
    const { world, kubectl, apply, claim, volumes } = setup();
    for (const [at, provisioner] of ["kubernetes.io/aws-ebs", "k8s.io/minikube-hostpath"].entries()) {
      const name = `class-${at}`;
      apply({ apiVersion: "storage.k8s.io/v1", kind: "StorageClass", metadata: { name }, provisioner });
      apply(claim(`data-${at}`, { storageClassName: name }));
    }
    world.until("both are bound", () => volumes().filter((one) => one.status.phase === "Bound").length === 2);
    expect(volumes().map(({ spec }) => spec.storageClassName)).toEqual(
      expect.arrayContaining(["class-0", "class-1"]),
    );
    kubectl.run("delete pvc --all --wait=false");
    world.until("their disks are gone", () => volumes().length === 0);
  });

  it("expands a claim if its class allows it, and rejects shrinking", () => {
    const { world, kubectl, apply, claim, pod, claims, volumes, eventsOf, running } = setup();
    apply(claim("data"), pod("db", "data"));
    world.until("the pod runs", running("db"));
    const resize = (storage: string) =>
      kubectl.args([
        "patch",
        "pvc",
        "data",
        "-p",
        JSON.stringify({ spec: { resources: { requests: { storage } } } }),
      ]);
    expect(resize("2Gi").err).toContain("field can not be less than status.capacity");
    expect(resize("8Gi").err).toBe("");
    expect(resize(volumes()[0]?.spec.capacity?.["storage"] ?? "").err).toContain("less than status.capacity");
    world.until("the disk is larger", () => volumes()[0]?.spec.capacity?.["storage"] === "8Gi");
    world.run(2 * SECOND);
    expect(eventsOf("data")).toContain(
      `Resizing: External resizer is resizing volume ${volumes()[0]?.metadata.name}`,
    );
    expect(claims()[0]?.spec.resources?.requests).toEqual({ storage: "8Gi" });
    // The pod sees the new size a little later.
    const diskFree = (): string => kubectl.run("exec db -- df -h /data").out;
    expect(diskFree()).toMatch(/^\/dev\/vdb +5G /m);
    world.run(95 * SECOND);
    expect(diskFree()).toMatch(/^\/dev\/vdb +8G /m);
  });
});

describe("without a cloud", () => {
  it("provisions a directory on the pod's node", () => {
    const { world, apply, claim, pod, pods, volumes, running } = setup({ cloud: false });
    apply(claim("data"), pod("db", "data"));
    world.until("the pod runs", running("db"));
    const node = pods()[0]?.spec.nodeName ?? "";
    expect(volumes()[0]?.spec).toMatchObject({
      hostPath: { path: expect.stringMatching(/^\/opt\/local-path-provisioner\/pvc-.*_default_data$/) },
      nodeAffinity: {
        required: {
          nodeSelectorTerms: [{ matchExpressions: [{ key: "kubernetes.io/hostname", values: [node] }] }],
        },
      },
    });
  });
});
