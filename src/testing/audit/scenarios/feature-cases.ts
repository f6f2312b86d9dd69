/** Cases about volumes, configuration, probes, static pods, preemption, Ingress, permissions and deadlines. */
import { apply, caseScript, line, wait, type Move, type Script } from "./moves";
import { create, type Overrides } from "./workloads";

const CLOUD = { cloud: true };
const DATA = { volumeMounts: [{ name: "data", mountPath: "/data" }] };
const STORAGE = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
const CORDON_ITS_NODE = line("kubectl cordon $(kubectl get pods -o jsonpath={.items[0].spec.nodeName})");
const DELETE_POD = line("kubectl delete pods -l app=shop");

const withClaim = (spec: object = {}): Move =>
  create("StatefulSet", {
    container: DATA,
    spec: {
      replicas: 1,
      volumeClaimTemplates: [{ metadata: { name: "data" }, spec: { ...STORAGE, ...spec } }],
    },
  });

const single = (container: Overrides["container"], pod: object = {}): Move =>
  create("Deployment", {
    container: { ...container },
    pod,
    spec: { replicas: 1, progressDeadlineSeconds: 600 },
  });

const PROBE = { httpGet: { path: "/", port: 80 }, periodSeconds: 2 };
/** Declares no port, and does not listen within the scenario. */
const SLOW_STARTER = {
  image: "nginx:1.27",
  command: ["sh", "-c", 'sleep 300; exec nginx -g "daemon off;"'],
  ports: [],
  readinessProbe: undefined,
};
const SLEEPER = {
  image: "busybox",
  command: ["sh", "-c", "sleep 9999"],
  ports: [],
  readinessProbe: undefined,
};
const LARGE = { resources: { requests: { cpu: "3" } } };

/** A crash loop alternates between running and waiting, so it needs several pictures. */
const CRASH_LOOP = Array.from({ length: 8 }, () => wait(6));

/** The simulation serves this address itself. */
const INGRESS_CONTROLLER =
  "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml";

const USES_CLAIM = { volumes: [{ name: "data", persistentVolumeClaim: { claimName: "data" } }] };
const RETAINED_VOLUME = apply("v1", "PersistentVolume", "disk", {
  spec: { accessModes: STORAGE.accessModes, capacity: { storage: "1Gi" }, hostPath: { path: "/mnt/disk" } },
});
const STATIC_CLAIM = apply("v1", "PersistentVolumeClaim", "data", {
  spec: { ...STORAGE, storageClassName: "", volumeName: "disk" },
});

export const FEATURE_CASES: readonly Script[] = [
  caseScript(
    "claim-held-by-completed-pod",
    CLOUD,
    [/^The claim data stays Terminating.*pvc-protection.* shop-/, "claims-gone"],
    apply("v1", "PersistentVolumeClaim", "data", { spec: STORAGE }),
    create("Job", {
      container: { ...SLEEPER, ...DATA, command: ["true"] },
      pod: USES_CLAIM,
      spec: { completions: 1 },
    }),
    wait(45),
    line("kubectl delete pvc data --wait=false"),
    wait(30),
    line("kubectl delete job shop"),
    wait(20),
  ),
  caseScript(
    "volume-held-by-claim",
    {},
    ["claims-bound", /^The PersistentVolume disk stays Terminating.*pv-protection.* data/],
    RETAINED_VOLUME,
    STATIC_CLAIM,
    wait(20),
    line("kubectl delete pv disk --wait=false"),
    wait(20),
  ),
  caseScript(
    "released-volume",
    {},
    ["volumes-released", /^The claim data cannot bind.*Released.*claimRef/, "claims-bound", "pods-ready"],
    RETAINED_VOLUME,
    STATIC_CLAIM,
    wait(20),
    line("kubectl delete pvc data"),
    wait(10),
    STATIC_CLAIM,
    single(DATA, USES_CLAIM),
    wait(30),
    line(`kubectl patch pv disk -p '{"spec":{"claimRef":null}}'`),
    wait(40),
  ),
  caseScript(
    "disk-follows-pod",
    CLOUD,
    ["workload-made", "pods-ready", "pods-deleted", "pods-back"],
    withClaim(),
    wait(25),
    CORDON_ITS_NODE,
    wait(1),
    DELETE_POD,
    wait(40),
  ),
  caseScript(
    "new-volume",
    CLOUD,
    ["pods-ready", "pods-deleted", "pods-placed"],
    withClaim(),
    wait(25),
    CORDON_ITS_NODE,
    wait(1),
    line("kubectl delete pvc data-shop-0 --wait=false && kubectl delete pod shop-0"),
    wait(50),
  ),
  caseScript(
    "host-path-volume",
    {},
    ["pods-ready", "pods-deleted", "pods-placed"],
    apply("v1", "PersistentVolume", "folder", {
      spec: {
        accessModes: STORAGE.accessModes,
        capacity: { storage: "1Gi" },
        hostPath: { path: "/srv/shop" },
      },
    }),
    withClaim({ storageClassName: "" }),
    wait(25),
    CORDON_ITS_NODE,
    wait(1),
    DELETE_POD,
    wait(25),
  ),
  caseScript(
    "zonal-disk",
    CLOUD,
    ["pods-ready", "pods-deleted", "pods-unplaced"],
    apply("storage.k8s.io/v1", "StorageClass", "zonal", {
      provisioner: "disk.csi.kubarium.dev",
      volumeBindingMode: "WaitForFirstConsumer",
    }),
    withClaim({ storageClassName: "zonal" }),
    wait(25),
    CORDON_ITS_NODE,
    wait(1),
    DELETE_POD,
    wait(30),
  ),
  caseScript(
    "config-map-edit",
    {},
    ["deployments-done", /ConfigMap/],
    line("kubectl create configmap settings --from-literal=COLOR=blue"),
    wait(1),
    single(
      { ...DATA, envFrom: [{ configMapRef: { name: "settings" } }] },
      { volumes: [{ name: "data", configMap: { name: "settings" } }] },
    ),
    wait(12),
    line(`kubectl patch configmap settings -p '{"data":{"COLOR":"red"}}'`),
    wait(100),
  ),
  caseScript(
    "readiness-probe",
    {},
    ["pods-found"],
    single({ ...SLOW_STARTER, readinessProbe: PROBE }),
    wait(45),
  ),
  caseScript(
    "liveness-probe",
    {},
    ["pods-found", /liveness/i],
    single({ ...SLOW_STARTER, readinessProbe: PROBE, livenessProbe: PROBE }),
    ...CRASH_LOOP,
  ),
  caseScript(
    "startup-probe",
    {},
    ["pods-found", /startup/i],
    single({ ...SLOW_STARTER, startupProbe: PROBE, readinessProbe: PROBE, livenessProbe: PROBE }),
    ...CRASH_LOOP,
  ),
  caseScript(
    "static-pod",
    {},
    [/mirror pod/i],
    line(
      "kubectl run solo --image=nginx:1.27 --dry-run=client -o yaml | " +
        "ssh worker-1 sudo tee /etc/kubernetes/manifests/solo.yaml",
    ),
    wait(40),
    line("kubectl delete pod solo-worker-1"),
    wait(30),
  ),
  caseScript(
    "preemption",
    {},
    ["deployments-done", "pods-preempted", "pods-created", "pods-ready"],
    line("kubectl create priorityclass urgent --value=1000"),
    create("Deployment", { container: { ...SLEEPER, ...LARGE }, pod: { terminationGracePeriodSeconds: 40 } }),
    wait(15),
    create("Deployment", {
      name: "pay",
      container: LARGE,
      pod: { priorityClassName: "urgent" },
      spec: { replicas: 1, progressDeadlineSeconds: 600 },
    }),
    wait(25),
    wait(40),
  ),
  caseScript(
    "ingress-without-service",
    CLOUD,
    ["you-sent-users", "problem-remains"],
    line(`kubectl apply -f ${INGRESS_CONTROLLER}`),
    wait(45),
    line("kubectl create ingress front --class=nginx --rule='www.example.com/*=shop:80'"),
    wait(70),
    {
      type: "set-traffic-target",
      kind: "Ingress",
      namespace: "default",
      name: "front",
      requestsPerSecond: 2,
    },
    wait(20),
  ),
  caseScript(
    "refused-by-rbac",
    {},
    ["refused", /list.*pods/],
    line("kubectl get secrets --as=jane"),
    wait(2),
    single({
      ...SLEEPER,
      image: "bitnami/kubectl",
      command: ["sh", "-c", "while true; do kubectl get pods; sleep 10; done"],
    }),
    wait(30),
  ),
  caseScript(
    "refused-by-admission",
    {},
    ["replicaset-made", "problem-remains"],
    apply("v1", "LimitRange", "defaults", {
      spec: { limits: [{ type: "Container", default: { cpu: "400m" } }] },
    }),
    wait(2),
    single({ resources: { requests: { cpu: "900m" } } }),
    wait(35),
  ),
  caseScript(
    "job-deadline",
    {},
    ["workload-made", "pods-deleted", "problem-remains"],
    create("Job", {
      container: SLEEPER,
      pod: { terminationGracePeriodSeconds: 30 },
      spec: { completions: 1, activeDeadlineSeconds: 10 },
    }),
    wait(30),
    wait(35),
  ),
  caseScript(
    "recreate-waits",
    {},
    ["node-silent", "deployment-image"],
    create("Deployment", {
      pod: { nodeSelector: { "kubernetes.io/hostname": "worker-1" }, tolerations: [] },
      spec: { replicas: 1, progressDeadlineSeconds: 600, strategy: { type: "Recreate" } },
    }),
    wait(10),
    { type: "power-off", host: "worker-1" },
    wait(60),
    line("kubectl set image deployment/shop app=kubarium/web:2.0"),
    wait(30),
  ),
  // Without its controller, the EndpointSlice keeps a pod that the selector no longer matches.
  caseScript(
    "outdated-endpoint",
    {},
    ["you-stopped"],
    line("kubectl run shop --image=nginx --port=80 --expose"),
    wait(15),
    { type: "stop-component", host: "master-1", component: "kube-controller-manager" },
    wait(5),
    line("kubectl label pod shop run=debug --overwrite"),
    wait(10),
  ),
];
