import { strToU8 } from "fflate";
import { describe, expect, it } from "vitest";
import type { Twin, TwinObject } from "../../../shared/contracts/twin";
import { isRecord } from "../../../shared/data/record";
import { readSession } from "../../../cluster/history/read-session";
import { decodeObject } from "../../../kubernetes/api/schema/decode";
import { syntheticClusterDump } from "../synthetic-dump";
import { readTwin } from "../read-twin";

type Fields = Record<string, unknown>;
const SIZE = { masters: 1, workers: 3, pods: 8 };
const CLUSTER = syntheticClusterDump(SIZE);

const twinOf = (items: unknown[]): Promise<Twin> =>
  readTwin([{ path: "a.json", bytes: () => strToU8(JSON.stringify({ kind: "List", items })) }], "test");
const find = ({ objects }: Twin, kind: string, name: string): TwinObject | undefined =>
  objects.find((one) => one.kind === kind && one.metadata.name === name);
const without = (...kinds: string[]): Fields[] => CLUSTER.filter(({ kind }) => !kinds.includes(String(kind)));
const guessed = ({ guesses }: Twin, key: string): readonly string[] =>
  guesses.find((guess) => guess.key === key)?.subjects ?? [];
/** Reads a nested field by dotted path. */
const at = (value: unknown, path: string): unknown =>
  path
    .split(".")
    .reduce<unknown>(
      (found, key) => (isRecord(found) || Array.isArray(found) ? Object(found)[key] : undefined),
      value,
    );

const whole = await twinOf(CLUSTER);

describe("a twin of a complete dump", () => {
  it("has its machines", () => {
    expect(whole.takenAt).toBe("2025-05-17T09:30:00Z");
    expect(whole.machines.map(({ name, role }) => `${name} ${role}`)).toEqual([
      "control-0 master",
      "node-0 worker",
      "node-1 worker",
      "node-2 worker",
    ]);
    expect(whole.machines[1]).toMatchObject({ cpu: "8", memory: "32Gi", pods: 110, zone: "zone-0" });
    expect(find(whole, "Node", "node-0")?.["status"]).toMatchObject({ allocatable: { cpu: "7800m" } });
  });

  it("keeps each pod's uid and node, with its status as before power-on", () => {
    const pods = whole.objects.filter(({ kind }) => kind === "Pod");
    const input = CLUSTER.filter(({ kind }) => kind === "Pod");
    expect(pods.map((pod) => [pod.metadata.uid, at(pod, "spec.nodeName")])).toEqual(
      input.map((pod) => [at(pod, "metadata.uid"), at(pod, "spec.nodeName")]),
    );
    const [status] = new Set(pods.map((pod) => Object.keys(pod["status"] as Fields).join()));
    expect(status).toBe("phase,qosClass,startTime,conditions");
  });

  it("shifts timestamps so that objects keep their age", () => {
    expect(at(find(whole, "Pod", "db-0"), "metadata.creationTimestamp")).toBe("2025-12-31T00:00:00Z");
  });

  it("has one stub per group of like containers", () => {
    expect(whole.deeds.map(({ container, does, cpuMilli }) => `${container} ${does} ${cpuMilli}`)).toEqual([
      "app-0 runs 25",
      "app-1 runs 25",
      "logs runs 25",
      "metrics runs 25",
    ]);
  });

  it("redacts user values, and keeps equal values equal", () => {
    expect(JSON.stringify(whole)).not.toContain("hunter2");
    const env = ["Deployment app-0", "Deployment app-1", "Pod logs-0"].map((title) => {
      const [kind = "", name = ""] = title.split(" ");
      return JSON.stringify(find(whole, kind, name)).match(/"PASSWORD","value":"([^"]*)"/)?.[1];
    });
    expect(new Set(env)).toEqual(new Set(["left-out-1"]));
  });
});

describe("missing objects are created", () => {
  it("owners, with the uid that their pods reference", async () => {
    const twin = await twinOf(without("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet"));
    for (const kind of ["ReplicaSet", "DaemonSet", "StatefulSet"]) {
      const uids = ({ objects }: Twin): string[] =>
        objects.flatMap((one) => (one.kind === kind ? [one.metadata.uid] : []));
      expect(uids(twin)).toEqual(uids(whole));
    }
    const created = find(twin, "Deployment", "app-0");
    expect(at(created, "spec.replicas")).toBe(4);
    const template = { ...(at(find(whole, "Deployment", "app-0"), "spec.template.spec") as Fields) };
    expect(at(created, "spec.template.spec")).toMatchObject(template);
    expect(at(find(twin, "StatefulSet", "db"), "spec.replicas")).toBe(3);
    expect(guessed(twin, "ownersMade")).toHaveLength(7);
  });

  it.each([[[]], [["Deployment", "ReplicaSet", "DaemonSet", "StatefulSet"]]])(
    "as the API server would write it (without %j)",
    async (kinds) => {
      const { objects } = await twinOf(without(...kinds));
      for (const { apiVersion, kind, metadata, ...rest } of objects) {
        const input = { apiVersion, kind, metadata: { ...metadata, resourceVersion: "1" }, ...rest };
        expect(decodeObject(apiVersion, kind, input).object).toEqual(input);
      }
    },
  );

  it("revisions, named after the pods' labels, with the current template", () => {
    for (const [name, kind, owner] of [
      ["logs-6c7d8e", "DaemonSet", "logs"],
      ["db-77f", "StatefulSet", "db"],
    ] as const) {
      const revision = find(whole, "ControllerRevision", name);
      const template = at(find(whole, kind, owner), "spec.template") as Fields;
      expect(at(revision, "data.spec.template")).toEqual({ ...template, $patch: "replace" });
    }
  });

  it("namespaces, service accounts, ConfigMaps, Secrets and claims that a pod references", async () => {
    const pod = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "a", namespace: "n", uid: "u" },
      spec: {
        nodeName: "node-9",
        serviceAccountName: "robot",
        containers: [
          {
            name: "a",
            image: "x.io/a/b",
            env: [{ name: "A", valueFrom: { secretKeyRef: { name: "s", key: "k" } } }],
            envFrom: [{ configMapRef: { name: "perhaps", optional: true } }],
            volumeMounts: [{ name: "token", mountPath: "/var/run/secrets/kubernetes.io/serviceaccount" }],
          },
        ],
        volumes: [
          { name: "c", configMap: { name: "texts", items: [{ key: "a.conf", path: "a" }] } },
          { name: "d", persistentVolumeClaim: { claimName: "disk" } },
          { name: "token", secret: { secretName: "robot-token-x7x7x" } },
          { name: "old", gitRepo: { repository: "x" } },
        ],
      },
      status: { phase: "Running" },
    };
    const twin = await twinOf([pod]);
    expect(guessed(twin, "made").toSorted()).toEqual([
      "ConfigMap n/texts",
      "Namespace n",
      `PersistentVolume ${String(at(find(twin, "PersistentVolumeClaim", "disk"), "spec.volumeName"))}`,
      "PersistentVolumeClaim n/disk",
      "Secret n/s",
      "ServiceAccount n/robot",
    ]);
    expect(Object.keys(at(find(twin, "ConfigMap", "texts"), "data") as Fields)).toEqual(["a.conf"]);
    const volumes = at(find(twin, "Pod", "a"), "spec.volumes") as Fields[];
    expect(volumes.map((volume) => Object.keys(volume)[1])).toEqual([
      "configMap",
      "persistentVolumeClaim",
      "projected",
      "emptyDir",
    ]);
    expect(twin.machines.map(({ name, managed }) => [name, managed])).toEqual([
      ["control-plane", true],
      ["node-9", undefined],
    ]);
  });
});

it("adds the tracking finalizer to running Job pods from old clusters", async () => {
  const owner = { apiVersion: "batch/v1", kind: "Job", name: "once", uid: "once", controller: true };
  const pod = (name: string, phase: string): Fields => ({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, namespace: "default", uid: name, ownerReferences: [owner] },
    spec: { nodeName: "node-0", restartPolicy: "Never", containers: [{ name: "a", image: "busybox" }] },
    status: { phase },
  });
  const twin = await twinOf([...CLUSTER, pod("runs", "Running"), pod("done", "Succeeded")]);
  expect(find(twin, "Pod", "runs")?.metadata).toMatchObject({
    finalizers: ["batch.kubernetes.io/job-tracking"],
  });
  expect(find(twin, "Pod", "done")?.metadata).not.toHaveProperty("finalizers");
});

it("converts old API versions", async () => {
  const metadata = { name: "a", namespace: "n" };
  const backend = { serviceName: "web", servicePort: 80 };
  const { objects } = await twinOf([
    {
      apiVersion: "extensions/v1beta1",
      kind: "Ingress",
      metadata,
      spec: { rules: [{ http: { paths: [{ path: "/", backend }] } }] },
    },
    {
      apiVersion: "autoscaling/v2beta1",
      kind: "HorizontalPodAutoscaler",
      metadata,
      spec: {
        maxReplicas: 3,
        scaleTargetRef: { kind: "Deployment", name: "a" },
        metrics: [{ type: "Resource", resource: { name: "cpu", targetAverageUtilization: 70 } }],
      },
    },
    { apiVersion: "batch/v1beta1", kind: "CronJob", metadata, spec: { schedule: "@daily", jobTemplate: {} } },
  ]);
  const of = (kind: string): unknown => objects.find((one) => one.kind === kind);
  expect(of("Ingress")).toMatchObject({
    apiVersion: "networking.k8s.io/v1",
    spec: { rules: [{ http: { paths: [{ backend: { service: { name: "web", port: { number: 80 } } } }] } }] },
  });
  expect(at(of("HorizontalPodAutoscaler"), "spec.metrics")).toEqual([
    { type: "Resource", resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 70 } } },
  ]);
  expect(at(of("CronJob"), "status.lastScheduleTime")).toBe("2026-01-01T00:00:00Z");
});

it("parses timestamps in other formats", async () => {
  const creationTimestamp = "2025-05-17 11:30:00+02:00";
  const pod = { apiVersion: "v1", kind: "Pod" };
  const twin = await twinOf([
    { ...pod, metadata: { name: "a", creationTimestamp }, spec: { containers: [] } },
    { ...pod, metadata: { name: "without containers" } },
  ]);
  expect(twin.takenAt).toBe("2025-05-17T09:30:00Z");
  expect(guessed(twin, "unreadable")).toEqual(["Pod without containers"]);
});

it("preserves container states: crashed, not ready, image missing", async () => {
  const state = (name: string, ready: boolean, of: Fields): Fields => ({
    name,
    ready,
    state: of,
    image: "",
    restartCount: 9,
  });
  const containers = ["a", "b", "c", "d"].map((name) => ({ name, image: `x.io/${name}/${name}` }));
  const twin = await twinOf([
    {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "p" },
      spec: { nodeName: "n", containers },
      status: {
        phase: "Running",
        containerStatuses: [
          {
            ...state("a", false, { waiting: { reason: "CrashLoopBackOff" } }),
            lastState: { terminated: { exitCode: 7 } },
          },
          state("b", false, { waiting: { reason: "ImagePullBackOff" } }),
          state("c", false, { running: {} }),
          state("d", true, { running: {} }),
        ],
      },
    },
  ]);
  expect(twin.deeds.map(({ does, exitCode }) => [does, exitCode])).toEqual([
    ["ends", 7],
    ["no-image", undefined],
    ["unready", undefined],
    ["runs", undefined],
  ]);
});

it("throws if the dump has no usable objects", async () => {
  await expect(twinOf([])).rejects.toThrow("no Kubernetes objects were found");
  const files = [{ path: "a.json", bytes: () => strToU8("{") }];
  await expect(readTwin(files, "x")).rejects.toThrow(/^a\.json, line 1: /);
});

describe("a dump without Nodes", () => {
  /** Use names that the simulation's default machines also have. */
  const renamed = (items: readonly Fields[]): Fields[] =>
    JSON.parse(JSON.stringify(items).replaceAll("control-0", "master-1").replaceAll("node-", "worker-"));
  const apiServer = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: "kube-apiserver-master-1",
      namespace: "kube-system",
      ownerReferences: [{ apiVersion: "v1", kind: "Node", name: "master-1", uid: "u", controller: true }],
    },
    spec: {
      nodeName: "master-1",
      containers: [{ name: "kube-apiserver", image: "registry.k8s.io/kube-apiserver:v1.30.0" }],
      tolerations: [{ operator: "Exists", effect: "NoExecute" }, { operator: "Exists" }],
    },
    status: { phase: "Running" },
  };

  it.each([
    ["all Nodes missing", ["Node"]],
    ["some Nodes missing", []],
  ])("%s: infers machines and their roles from the pods", async (_some, left) => {
    const items = renamed(without(...left)).filter(({ metadata }) => at(metadata, "name") !== "master-1");
    const twin = await twinOf([...items, apiServer]);
    expect(twin.machines.map(({ name, role }) => `${name} ${role}`).sort()).toEqual([
      "master-1 master",
      "worker-0 worker",
      "worker-1 worker",
      "worker-2 worker",
    ]);
    expect(guessed(twin, "nodesMade")).toContain("Node master-1");
    const read = readSession(JSON.stringify(twin));
    expect(read.ok ? read.value.config.masters : read.error).toBe(1);
  });

  it("labels inferred Nodes to match their pods' selectors", async () => {
    const items = without("Node").map((item) =>
      item["kind"] === "Pod"
        ? { ...item, spec: { ...Object(item["spec"]), nodeSelector: { pool: "a" } } }
        : item,
    );
    expect(at(find(await twinOf(items), "Node", "node-0"), "metadata.labels")).toMatchObject({ pool: "a" });
  });
});

describe("irregular dumps", () => {
  const nodes = CLUSTER.filter(({ kind }) => kind === "Node");

  it("lose only the fields that do not match the schema", async () => {
    const odd = nodes.map((node) => ({
      ...node,
      status: { ...Object(node["status"]), nodeInfo: { systemUUID: true, bootID: 5 }, addresses: "***" },
    }));
    const twin = await twinOf([...odd, ...without("Node")]);
    expect(twin.machines).toEqual(whole.machines);
    expect(at(find(twin, "Node", "node-0"), "status.nodeInfo.systemUUID")).toBe("true");
  });

  it("keep masters powered on even if none is reported Ready", async () => {
    const lost = nodes.map((node) => ({
      ...node,
      status: { ...Object(node["status"]), conditions: [{ type: "Ready", status: "Unknown" }] },
    }));
    const twin = await twinOf([...lost, ...without("Node")]);
    expect(twin.machines.map(({ off }) => off)).toEqual([undefined, true, true, true]);
  });

  it("have Nodes renamed whose names are reserved", async () => {
    const items: Fields[] = JSON.parse(JSON.stringify(CLUSTER).replaceAll('"node-0"', '"workstation"'));
    const twin = await twinOf(items);
    expect(guessed(twin, "nodesRenamed")).toEqual(["workstation"]);
    const places = new Set(twin.objects.map((object) => at(object, "spec.nodeName")));
    expect([places.has("workstation"), places.has("workstation-node")]).toEqual([false, true]);
    expect(readSession(JSON.stringify(twin)).ok).toBe(true);
  });

  it("have the apiVersion of old owner references updated", async () => {
    const items: Fields[] = JSON.parse(
      JSON.stringify(CLUSTER).replaceAll('"apps/v1"', '"extensions/v1beta1"'),
    );
    const pod = (await twinOf(items)).objects.find(
      (one) => one.kind === "Pod" && JSON.stringify(one).includes('"ReplicaSet"'),
    );
    expect(at(pod, "metadata.ownerReferences.0.apiVersion")).toBe("apps/v1");
  });
});

it("grants API access to modelled programs when the dump has no roles", async () => {
  const created = find(whole, "ClusterRoleBinding", "accounts-of-the-dump");
  expect(created?.["subjects"]).toContainEqual(expect.objectContaining({ kind: "ServiceAccount" }));
});

it("drops the resource claims of pods", async () => {
  const containers = [{ name: "train", image: "acme/train", resources: { claims: [{ name: "gpu" }] } }];
  const spec = {
    nodeName: "node-0",
    containers,
    resourceClaims: [{ name: "gpu", resourceClaimName: "gpu" }],
  };
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "train", namespace: "default" }, spec };
  const created = find(await twinOf([...CLUSTER, pod]), "Pod", "train");
  expect(at(created, "spec.containers.0.name")).toBe("train");
  expect(JSON.stringify(created)).not.toContain("gpu");
});

it("replaces a localhost AppArmor annotation with the runtime default", async () => {
  const key = "container.apparmor.security.beta.kubernetes.io/app";
  const metadata = { name: "old", namespace: "default", annotations: { [key]: "localhost/deny-write" } };
  const spec = { nodeName: "node-0", containers: [{ name: "app", image: "acme/app" }] };
  const created = find(
    await twinOf([...CLUSTER, { apiVersion: "v1", kind: "Pod", metadata, spec }]),
    "Pod",
    "old",
  );
  expect(at(created, "metadata.annotations")).toEqual({ [key]: "runtime/default" });
});

it("stubs an Istio gateway, since no istiod configures it", async () => {
  const metadata = { name: "door", namespace: "default", labels: { istio: "ingressgateway" } };
  const spec = { nodeName: "node-0", containers: [{ name: "istio-proxy", image: "istio/proxyv2:1.28.1" }] };
  const status = { phase: "Running", conditions: [{ type: "Ready", status: "True" }] };
  const { deeds } = await twinOf([...CLUSTER, { apiVersion: "v1", kind: "Pod", metadata, spec, status }]);
  expect(deeds).toContainEqual(expect.objectContaining({ container: "istio-proxy", does: "runs" }));
});
