/** Tests that the status, the card, the map and Why name the recorded cause of a problem. */
import { beforeAll, describe, expect, it } from "vitest";
import { SECOND } from "../../../machine/kernel/time";
import { podTitle } from "../views/shared/kit/pod-state";
import "../../../engine/lazy/whole";
import type { ClusterConfig } from "../../../cluster/commands";
import { inspect } from "../../../scene/inspection/inspect";
import type { InspectTarget } from "../../../scene/inspection/inspect-types";
import { SceneBuilder } from "../../../scene/scene-builder";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import { PageTerminal } from "../../../testing/harness/page-terminal";
import { captionToString } from "../../i18n/captions";
import { milestoneReason } from "../../i18n/milestones";
import { verdictText } from "../../i18n/placement";
import { problemText } from "../../i18n/problems";
import { reasonText } from "../../i18n/why";
import { progressNoteOf } from "../views/workload-cards/card-content";
import { milestonesOf, tallyOf } from "../views/workload-cards/milestones";

const SLOW_START = ["sh", "-c", "sleep 300; exec nginx -g 'daemon off;'"];
const PROBE = { httpGet: { path: "/", port: 80 } };
const BUSYBOX = { image: "busybox", command: ["sleep", "9999"] };

function workloadManifest(
  kind: string,
  name: string,
  spec: object,
  pod: object,
  container: object = {},
): object {
  const labels = { app: name };
  const containers = [{ name: "c", image: "nginx:1.27", ...container }];
  const template = { metadata: { labels }, spec: { containers, ...pod } };
  const own = kind === "Job" ? { template } : { template, selector: { matchLabels: labels } };
  return {
    apiVersion: kind === "Job" ? "batch/v1" : "apps/v1",
    kind,
    metadata: { name },
    spec: { ...own, ...spec },
  };
}

const deploymentOf = (name: string, pod: object, container: object = {}): object =>
  workloadManifest("Deployment", name, {}, pod, container);

const objectOf = (kind: string, name: string, spec: object, apiVersion = "v1"): object => ({
  apiVersion,
  kind,
  metadata: { name },
  spec,
});

function startCluster(config: Partial<ClusterConfig> = {}, rounds = true) {
  const harness = new ClusterHarness(
    { masters: 1, workers: 2, workload: "none", traffic: 0, ...config },
    { rounds },
  );
  const builder = new SceneBuilder(harness.cluster);
  const terminal = new PageTerminal(harness.cluster, "test");
  const shell = (line: string): void => void terminal.type(line).finish(900);
  const scene = () => builder.snapshot();
  const podOf = (prefix: string) => {
    const pod = Object.values(scene().pods).find(({ name }) => name.startsWith(prefix));
    if (!pod) throw new Error(`no pod ${prefix}`);
    return pod;
  };
  const why = (target: InspectTarget, at?: number): string =>
    inspect(harness.cluster, target, at).why.reasons.map(reasonText).join(" ");
  return {
    harness,
    shell,
    scene,
    podOf,
    why,
    apply(seconds: number, ...items: object[]): void {
      const text = JSON.stringify({ apiVersion: "v1", kind: "List", items });
      harness.do({ type: "write-file", path: "/tmp/in.json", text });
      shell(`kubectl apply -f /tmp/in.json; sleep ${seconds}`);
    },
    status: () => scene().problems.map(problemText),
    whyPod: (prefix: string, at?: number) => why({ kind: "pod", uid: podOf(prefix).uid }, at),
    whyWorkload: (kind: string, name: string) => why({ kind: "workload", id: `${kind}/default/${name}` }),
    rejections: (prefix: string) =>
      inspect(harness.cluster, { kind: "pod", uid: podOf(prefix).uid }).why.verdicts.map(verdictText),
    card(kind: string, name: string): string[] {
      const { workloads, pods, hosts, problems } = scene();
      const workload = workloads[`${kind}/default/${name}`];
      if (!workload) throw new Error(`no ${kind} ${name}`);
      const tally = tallyOf(
        workload,
        workload.pods.flatMap((uid) => pods[uid] ?? []),
        true,
      );
      const causes = milestonesOf(workload, tally, problems).flatMap(({ cause }) => cause ?? []);
      return [
        progressNoteOf(workload)?.text ?? [],
        causes.map((cause) => milestoneReason(cause, hosts)),
      ].flat();
    },
  };
}

describe("a user's static pod", () => {
  it.each(["default", "kube-system"])("is healthy in %s, with and without its mirror pod", (namespace) => {
    const { shell, status, podOf, whyPod, scene } = startCluster();
    const manifest = `kubectl run solo -n ${namespace} --image=nginx:1.27 --dry-run=client -o yaml`;
    shell(`${manifest} | ssh worker-1 sudo tee /etc/kubernetes/manifests/solo.yaml; sleep 40`);
    expect(status()).toEqual([]);
    expect(Object.values(scene().pods).filter(({ name }) => name === "solo-worker-1")).toMatchObject([
      { recorded: true, system: false, word: "ready", actual: "ready" },
    ]);
    shell("ssh worker-1 sudo systemctl stop kubelet");
    shell(`kubectl delete pod -n ${namespace} solo-worker-1 --wait=false`);
    expect(whyPod("solo")).toContain("does not stop the static pod");
    shell(`kubectl delete pod -n ${namespace} solo-worker-1 --force`);
    expect(status().join()).not.toContain("solo");
    expect(podTitle(podOf("solo"), true)).toMatch(/static pod\. .* no mirror pod/);
    expect(whyPod("solo")).toMatch(/static pod.* no mirror pod/);
    shell("ssh worker-1 sudo systemctl start kubelet; sleep 20");
    expect(podOf("solo")).toMatchObject({ recorded: true, word: "ready" });
  });

  it("is named itself if it crashes", () => {
    const { shell, status, whyPod } = startCluster();
    const manifest = "kubectl run solo --image=busybox --dry-run=client -o yaml -- sh -c 'echo oops; exit 1'";
    shell(`${manifest} | ssh worker-1 sudo tee /etc/kubernetes/manifests/solo.yaml; sleep 60`);
    expect(status()).toEqual(["pod solo-worker-1 is crashing"]);
    expect(whyPod("solo")).toContain("oops");
  });
});

describe("probes", () => {
  it.each(["liveness", "startup"])("blames restarts on the %s probe", (type) => {
    const { apply, harness, scene, whyPod } = startCluster();
    apply(
      0,
      deploymentOf("slow", {}, { command: SLOW_START, readinessProbe: PROBE, [`${type}Probe`]: PROBE }),
    );
    const seen = new Set<string>();
    for (let step = 0; step < 40; step++) {
      harness.run(5 * SECOND);
      const crash = scene().problems.find(({ key, values }) => key === "pods" && values.cause === "crash");
      if (!crash) continue;
      seen.add(`${problemText(crash)}. ${crash.message?.split(":")[0]}`.toLowerCase());
      expect(whyPod("slow").toLowerCase()).toMatch(new RegExp(`^${type} probe failed`));
    }
    expect([...seen]).toEqual([`slow: 1 pod fails its ${type} probe and restarts. ${type} probe failed`]);
  });

  it("names the liveness probe without the pod's timeline, as in the command line tool", () => {
    const { apply, status, whyPod } = startCluster({}, false);
    const probes = { readinessProbe: PROBE, livenessProbe: { ...PROBE, failureThreshold: 1 } };
    apply(150, deploymentOf("a", { terminationGracePeriodSeconds: 1 }, { command: SLOW_START, ...probes }));
    expect(status()).toEqual(["a: 1 pod fails its liveness probe and restarts"]);
    expect(whyPod("a-")).toMatch(/^Liveness probe failed/);
  });

  it("blames no probe for a container that exits by itself, even after an earlier kill", () => {
    const { apply, harness, scene, whyPod } = startCluster();
    const command = ["sh", "-c", "if [ -f /d/ran ]; then sleep 4; exit 1; fi; touch /d/ran; sleep 999"];
    const container = { image: "busybox", command, volumeMounts: [{ name: "d", mountPath: "/d" }] };
    const pod = { volumes: [{ name: "d", emptyDir: {} }] };
    apply(100, deploymentOf("a", pod, { ...container, readinessProbe: PROBE, livenessProbe: PROBE }));
    for (let step = 0; step < 30; step++) {
      harness.run(2 * SECOND);
      expect(
        scene()
          .problems.map((one) => `${problemText(one)} ${one.message}`)
          .join(),
      ).toMatch(/^(?!.*probe).*crashing/);
      expect(whyPod("a-")).not.toContain("Liveness");
    }
  });

  it("blames unreadiness on the readiness probe, while the liveness probe fails too", () => {
    const { apply, harness, whyPod, card, scene } = startCluster();
    const livenessProbe = { ...PROBE, periodSeconds: 1, failureThreshold: 500 };
    apply(18, deploymentOf("a", {}, { command: SLOW_START, livenessProbe, readinessProbe: PROBE }));
    expect(whyPod("a-")).toMatch(/^Readiness probe failed/);
    // The probe of a pod that is still starting is expected to fail.
    expect(card("Deployment", "a")).toEqual([]);
    harness.run(50 * SECOND);
    expect(card("Deployment", "a")).toEqual(["Readiness probe failed"]);
    expect(scene().workloads["Deployment/default/a"]?.reallyReady).toBe(0);
  });
});

it("names the reason of a failed Job, also while its pods terminate", () => {
  const { apply, status, whyWorkload, card } = startCluster();
  const pod = { restartPolicy: "Never", terminationGracePeriodSeconds: 300 };
  const indexed = { completionMode: "Indexed", completions: 2, parallelism: 2 };
  const firstFails = {
    image: "busybox",
    command: ["sh", "-c", '[ "$JOB_COMPLETION_INDEX" = 0 ] && exit 3; sleep 9999'],
  };
  const rules = [{ action: "FailJob", onExitCodes: { operator: "In", values: [3] } }];
  apply(
    60,
    workloadManifest("Job", "a", { activeDeadlineSeconds: 30 }, pod, BUSYBOX),
    workloadManifest("Job", "b", { ...indexed, backoffLimit: 0 }, pod, firstFails),
    workloadManifest("Job", "c", { ...indexed, podFailurePolicy: { rules } }, pod, firstFails),
    workloadManifest(
      "Job",
      "d",
      { ...indexed, backoffLimitPerIndex: 0, maxFailedIndexes: 0 },
      pod,
      firstFails,
    ),
    workloadManifest("Job", "e", { ...indexed, backoffLimitPerIndex: 0 }, pod, {
      image: "busybox",
      command: ["false"],
    }),
  );
  expect(new Set(status())).toEqual(
    new Set([
      "Job a has failed: it exceeded its deadline",
      "Job b has failed: it reached its backoff limit",
      "Job c has failed: its pod failure policy ended it",
      "Job d has failed: too many indexes failed",
      "Job e has failed: an index failed",
    ]),
  );
  expect(whyWorkload("Job", "a")).toMatch(/^It has failed: Job was active longer/);
  expect(card("Job", "a")[0]).toBe("Failed: DeadlineExceeded");
});

describe("backends", () => {
  it("names an Ingress's missing Service or port", () => {
    const { shell, status, why } = startCluster();
    shell(
      "kubectl create ns store; kubectl -n store create service externalname shop --external-name a.example",
    );
    shell("kubectl create deploy web --image nginx; kubectl expose deploy web --port 80; sleep 20");
    shell("kubectl create ingress a --rule='/a=shop:80' --rule='/b=shop:80' --rule='/c=web:80'");
    shell("kubectl create ingress b --rule='/=web:http' --default-backend=web:81");
    expect(status()).toEqual([
      "Ingress a: the Service shop does not exist in the namespace default",
      "Ingress b: the Service web has no port http",
      "Ingress b: the Service web has no port 81",
    ]);
    expect(why({ kind: "service", id: "Ingress/default/a" })).toContain("exists in the namespace store");
    shell("kubectl expose deploy web --name shop --port 80; kubectl delete ingress b");
    expect(status()).toEqual([]);
  });

  it("names a route's missing Service, port or ReferenceGrant", () => {
    const { shell, apply, status, why } = startCluster();
    shell(
      "helm install eg oci://docker.io/envoyproxy/gateway-helm -n envoy-gateway-system --create-namespace",
    );
    shell(
      "kubectl create deploy web --image nginx; kubectl expose deploy web --port 80; kubectl create ns store",
    );
    shell(
      "kubectl -n store create deploy web --image nginx; kubectl -n store expose deploy web --port 80; sleep 60",
    );
    const version = "gateway.networking.k8s.io/v1";
    const routeOf = (kind: string, name: string, backend: object): object =>
      objectOf(kind, name, { parentRefs: [{ name: "g" }], rules: [{ backendRefs: [backend] }] }, version);
    apply(
      90,
      objectOf(
        "GatewayClass",
        "eg",
        { controllerName: "gateway.envoyproxy.io/gatewayclass-controller" },
        version,
      ),
      objectOf(
        "Gateway",
        "g",
        { gatewayClassName: "eg", listeners: [{ name: "h", protocol: "HTTP", port: 80 }] },
        version,
      ),
      routeOf("HTTPRoute", "a", { name: "web", port: 81 }),
      routeOf("HTTPRoute", "b", { name: "web", namespace: "store", port: 80 }),
      routeOf("HTTPRoute", "c", { name: "web", port: 80 }),
      routeOf("GRPCRoute", "d", { name: "none", port: 80 }),
    );
    expect(status()).toEqual([
      "HTTPRoute a: the Service web has no port 81",
      "HTTPRoute b: no ReferenceGrant permits the Service web in the namespace store",
      "GRPCRoute d: the Service none does not exist in the namespace default",
    ]);
    expect(why({ kind: "service", id: "Gateway/default/g" })).toMatch(
      /^HTTPRoute a: (?!.*all its Services exist)/,
    );
  });
});

describe("scheduling", () => {
  it("says that a preempting pod waits for its victim", () => {
    const { shell, apply, status, whyPod, card, podOf } = startCluster({ workers: 1 });
    const resources = { requests: { cpu: "3" } };
    shell("kubectl create priorityclass urgent --value=1000");
    const pod = { containers: [{ name: "c", ...BUSYBOX, resources }], terminationGracePeriodSeconds: 300 };
    apply(20, objectOf("Pod", "batch", pod));
    apply(90, deploymentOf("pay", { priorityClassName: "urgent" }, { resources }));
    expect(whyPod("pay")).toBe(
      "It is nominated for worker-1, and waits for the preempted pod batch to terminate.",
    );
    expect(status()).toEqual(["pay: 1 pod waits for preemption on worker-1", "pod batch is terminating"]);
    expect(card("Deployment", "pay")).toEqual(["Waiting for preemption on worker-1"]);
    shell("sleep 240");
    expect(podOf("pay").word).toBe("ready");
  });

  it("names the label that nodes lack, and says that managed masters are not Nodes", () => {
    const { shell, apply, whyPod, whyWorkload, rejections } = startCluster({
      controlPlane: "managed",
      masters: 3,
    });
    const matchExpressions = [{ key: "gpu", operator: "In", values: ["a", "b"] }];
    const nodeAffinity = {
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] },
    };
    shell("kubectl label node worker-1 disk=ssd");
    apply(
      10,
      deploymentOf("a", { nodeSelector: { "node-role.kubernetes.io/control-plane": "" } }),
      deploymentOf("b", {
        nodeSelector: { disk: "ssd", "kubernetes.io/os": "linux" },
        affinity: { nodeAffinity },
      }),
      workloadManifest("DaemonSet", "d", {}, { nodeSelector: { disk: "hdd" } }),
    );
    expect(whyPod("a-")).toMatch(
      /label node-role.kubernetes.io\/control-plane, which no node has\. .* not Nodes/,
    );
    expect(whyPod("b-")).toContain(
      "gpu in (a,b), which no node has. It requires the node label disk=ssd, which only worker-1 has.",
    );
    expect(whyPod("b-")).not.toMatch(/linux|not Nodes/);
    expect(rejections("b-").toSorted((a, b) => a.length - b.length)).toEqual([
      "Needs label disk=ssd",
      "Needs label gpu in (a,b)",
    ]);
    expect(whyWorkload("DaemonSet", "d")).toContain("disk=hdd, which no node has");
  });

  it.each([
    [
      "topology.kubernetes.io/zone",
      "a",
      "is in the zone a. The node worker-2 is in b.",
      "Volume is in zone a",
    ],
    ["kubernetes.io/hostname", "worker-1", "is on the node worker-1.", "Volume is on worker-1"],
  ])("says where a volume with an affinity for %s is", (key, value, explanation, rejection) => {
    const { shell, apply, whyPod, rejections } = startCluster();
    const label = "topology.kubernetes.io/zone";
    shell(
      `kubectl label node worker-1 ${label}=a --overwrite; kubectl label node worker-2 ${label}=b --overwrite`,
    );
    shell("kubectl cordon worker-1");
    const common = { storageClassName: "", accessModes: ["ReadWriteOnce"] };
    const nodeAffinity = {
      required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: "In", values: [value] }] }] },
    };
    apply(
      20,
      objectOf("PersistentVolume", "v", {
        ...common,
        capacity: { storage: "1Gi" },
        hostPath: { path: "/v" },
        nodeAffinity,
      }),
      objectOf("PersistentVolumeClaim", "data", { ...common, resources: { requests: { storage: "1Gi" } } }),
    );
    apply(10, deploymentOf("a", { volumes: [{ name: "d", persistentVolumeClaim: { claimName: "data" } }] }));
    expect(whyPod("a-")).toContain(`The volume of the claim data ${explanation}`);
    expect(rejections("a-")).toEqual(expect.arrayContaining(["Cordoned", rejection]));
  });
});

it("names the missing ConfigMap, Secret, key or claim, until it exists", () => {
  const { shell, apply, status, card } = startCluster();
  const mounting = (name: string, volume: object): object =>
    deploymentOf(
      name,
      { volumes: [{ name: "v", ...volume }] },
      { volumeMounts: [{ name: "v", mountPath: "/v" }] },
    );
  shell("kubectl create configmap present --from-literal a=b");
  apply(
    70,
    mounting("a", { configMap: { name: "settings" } }),
    mounting("b", {
      projected: { sources: [{ configMap: { name: "x", optional: true } }, { secret: { name: "tls" } }] },
    }),
    mounting("c", { persistentVolumeClaim: { claimName: "data" } }),
    mounting("d", { configMap: { name: "present", items: [{ key: "k", path: "k" }] } }),
    mounting("e", { hostPath: { path: "/none", type: "Directory" } }),
    deploymentOf("f", {}, { envFrom: [{ secretRef: { name: "db" } }] }),
  );
  expect(new Set(status())).toEqual(
    new Set([
      "a: 1 pod waits for the missing ConfigMap settings",
      "b: 1 pod waits for the missing Secret tls",
      "c: 1 pod waits for the missing claim data",
      "d: 1 pod waits for the missing key k of the ConfigMap present",
      "e: 1 pod waits for a volume that failed to mount",
      "f: 1 pod waits for the missing Secret db",
    ]),
  );
  expect(card("Deployment", "a")).toEqual(["Waiting for the missing ConfigMap settings"]);
  expect(card("Deployment", "c")).toEqual(["Waiting for the missing claim data"]);
  shell("kubectl create configmap settings");
  expect(status().join()).not.toContain("settings");
});

it("names the LimitRange or ResourceQuota behind a rejected or unschedulable pod", () => {
  const { shell, apply, whyWorkload, whyPod } = startCluster();
  const limitRangeOf = (name: string, item: object): object =>
    objectOf("LimitRange", name, { limits: [{ type: "Container", ...item }] });
  apply(
    2,
    limitRangeOf("defaults", { default: { cpu: "400m" } }),
    limitRangeOf("floor", { min: { memory: "64Mi" } }),
  );
  apply(
    10,
    deploymentOf("a", {}, { resources: { requests: { cpu: "900m" } } }),
    deploymentOf("b", {}, { resources: { limits: { cpu: "1", memory: "32Mi" } } }),
  );
  expect(whyWorkload("Deployment", "a")).toContain("The LimitRange defaults supplies the cpu limit 400m");
  expect(whyWorkload("Deployment", "a")).not.toContain("floor");
  expect(whyWorkload("Deployment", "b")).toContain(
    "The LimitRange floor requires at least 64Mi of memory per Container.",
  );
  expect(whyWorkload("Deployment", "b")).not.toContain("defaults");
  shell("kubectl delete deploy,limitrange --all");
  apply(2, limitRangeOf("large", { default: { cpu: "50" } }));
  shell("kubectl run big --image nginx; kubectl create quota team --hard pods=1,services=5; sleep 10");
  expect(whyPod("big")).toContain("The LimitRange large supplies the cpu request 50");
  apply(10, deploymentOf("c", {}));
  expect(whyWorkload("Deployment", "c")).toContain(
    "The ResourceQuota team limits pods to 1 in this namespace, with 1 in use.",
  );
  expect(whyWorkload("Deployment", "c")).not.toMatch(/LimitRange|services/);
});

it("says which pod a StatefulSet waits for", () => {
  const { shell, apply, whyWorkload, whyPod, card } = startCluster();
  const readinessProbe = { exec: { command: ["sh", "-c", "[ ! -f /tmp/down ]"] }, periodSeconds: 2 };
  apply(40, workloadManifest("StatefulSet", "db", { replicas: 3 }, {}, { readinessProbe }));
  expect(card("StatefulSet", "db")).toEqual([]);
  shell("kubectl exec db-0 -- touch /tmp/down; sleep 15; kubectl scale sts db --replicas 2; sleep 20");
  for (const text of [card("StatefulSet", "db")[0], whyWorkload("StatefulSet", "db"), whyPod("db-2")])
    expect(text).toContain("db-2 stays until db-0 is ready");
  shell("kubectl scale sts db --replicas 4; sleep 5");
  expect(card("StatefulSet", "db")[0]).toBe("db-3 is not created until db-0 is ready");
  shell("kubectl scale sts db --replicas 3; kubectl set env sts/db A=b; sleep 5");
  expect(card("StatefulSet", "db")[0]).toBe("db-2 is not updated until db-0 is ready");
});

it("names the request that a pod's ServiceAccount may not make, until it succeeds", () => {
  const { shell, apply, whyPod, whyWorkload, harness } = startCluster();
  const command = ["sh", "-c", "while true; do kubectl get secrets; sleep 10; done"];
  const before = harness.now;
  apply(60, deploymentOf("a", {}, { image: "bitnami/kubectl", command }), deploymentOf("b", {}));
  const refusal = "the ServiceAccount default was not allowed to list secrets in the namespace default";
  expect(whyPod("a-")).toContain(refusal);
  expect(whyWorkload("Deployment", "a")).toContain(refusal);
  expect(whyPod("b-") + whyPod("a-", before + SECOND)).not.toContain("ServiceAccount");
  shell("kubectl create role r --verb list --resource secrets");
  shell("kubectl create rolebinding r --role r --serviceaccount default:default; sleep 20");
  expect(whyPod("a-")).not.toContain("ServiceAccount");
});

describe("a database in the root of a volume", () => {
  const { apply, harness, whyPod, whyWorkload, podOf } = startCluster();
  const DATA = "/var/lib/postgresql/data";
  const ENV = ["POSTGRES_PASSWORD", "MYSQL_ROOT_PASSWORD"].map((name) => ({ name, value: "secret" }));
  const storageClassOf = (name: string, provisioner: string, parameters = {}): object => ({
    apiVersion: "storage.k8s.io/v1",
    kind: "StorageClass",
    metadata: { name },
    provisioner,
    parameters,
  });
  const databaseOf = (
    name: string,
    image: string,
    { mount = {}, claim = {}, container = {} } = {},
  ): object => {
    const mountPath = image.startsWith("postgres") ? DATA : "/var/lib/mysql";
    const spec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } }, ...claim };
    const volumeClaimTemplates = [{ metadata: { name: "data" }, spec }];
    const own = { image, env: ENV, volumeMounts: [{ name: "data", mountPath, ...mount }], ...container };
    return workloadManifest("StatefulSet", name, { volumeClaimTemplates }, {}, own);
  };
  const logOf = (name: string): string => {
    const typed = new PageTerminal(harness.cluster, name).type(`kubectl logs ${name}-0`);
    typed.finish(30);
    return typed.out;
  };

  beforeAll(() =>
    apply(
      100,
      storageClassOf("xfs", "ebs.csi.aws.com", { "csi.storage.k8s.io/fstype": "xfs" }),
      storageClassOf("minikube", "k8s.io/minikube-hostpath"),
      databaseOf("postgres", "postgres:16"),
      databaseOf("older", "postgres:13"),
      databaseOf("mysql", "mysql:5.7"),
      databaseOf("sub-path", "postgres:16", { mount: { subPath: "db" } }),
      databaseOf("pgdata", "postgres:16", {
        container: { env: [...ENV, { name: "PGDATA", value: `${DATA}/pgdata` }] },
      }),
      databaseOf("xfs", "postgres:16", { claim: { storageClassName: "xfs" } }),
      databaseOf("minikube", "postgres:16", { claim: { storageClassName: "minikube" } }),
      databaseOf("ignoring", "mysql:5.7", { container: { args: ["--ignore-db-dir=lost+found"] } }),
      databaseOf("newer", "mysql:8.4"),
      databaseOf("mariadb", "mariadb:11"),
    ),
  );

  it.each([
    ["postgres", "initdb: detail: It contains a lost+found directory", `PGDATA=${DATA}/pgdata`],
    ["older", "not empty\nIt contains a lost+found directory", `PGDATA=${DATA}/pgdata`],
    ["mysql", "the data directory has files in it", "--ignore-db-dir=lost+found"],
  ])("%s refuses a disk's lost+found, and Why names the cure", (name, error, cure) => {
    expect(logOf(name)).toContain(error);
    const past = harness.now - 20 * SECOND;
    for (const text of [whyPod(name), whyPod(name, past), whyWorkload("StatefulSet", name)])
      expect(text).toContain(`with a subPath, or add ${cure}`);
  });

  it("starts wherever there is no lost+found, or the server ignores it", () => {
    const names = ["sub-path", "pgdata", "xfs", "minikube", "ignoring", "newer", "mariadb"];
    expect(names.filter((name) => !/ready (to accept|for) connections/.test(logOf(name)))).toEqual([]);
  });

  it("names the container if the pod has several", () => {
    const containersWith = (container: object) => ({
      containers: [
        { name: "app", ...BUSYBOX },
        { name: "agent", ...BUSYBOX, ...container },
      ],
    });
    apply(
      45,
      deploymentOf("crashing", containersWith({ command: ["sh", "-c", "echo oops; exit 3"] })),
      deploymentOf("unready", containersWith({ readinessProbe: PROBE })),
      deploymentOf("missing", containersWith({ command: ["nothing"] })),
    );
    expect(whyPod("crashing")).toMatch(
      /^The container agent of this pod crashed .* agent container’s log ends with “oops”/,
    );
    expect(whyWorkload("Deployment", "crashing")).toContain(
      `agent of ${podOf("crashing").shortName} crashed`,
    );
    expect(whyPod("unready")).toMatch(/^Container agent: Readiness probe failed/);
    expect(whyPod("missing")).toMatch(/^Its container agent cannot start/);
    expect(whyPod("postgres")).toContain("It crashed");
    const { name: pod, shortName } = podOf("unready");
    const builder = new SceneBuilder(harness.cluster);
    harness.do({ type: "crash-container", namespace: "default", pod, container: "app" });
    harness.run(5 * SECOND);
    const captions = builder
      .snapshot()
      .captions.map((caption) => captionToString(caption))
      .join("\n");
    expect(captions).toContain(`You killed the container app of ${pod}.`);
    expect(captions).toContain(`The container app of ${shortName} on`);
    expect(captions).toContain(`The kubelet restarted the container app of ${shortName}`);
  });
});
