/** Stories about owner references, finalizers, namespace deletion and admission. */
import { cpu, deployment, labelled, NEVER_READY, object, pod, service, SLEEPER } from "./manifests";
import { nameOf, uidOf, type Step, type Stories } from "./story-runner";
import { apply, gone, has, mark, patch, ready, rolledOut, snapshot, timed, until } from "./steps";

const WITH_FINALIZER = { finalizers: ["example.com/hold"] };
const NO_FINALIZERS = { finalizers: null };
const MISSING_OWNER = {
  apiVersion: "v1",
  kind: "Pod",
  name: "none",
  uid: "11111111-1111-1111-1111-111111111111",
};
const LIMIT = { type: "Container", max: { cpu: "50m" }, min: { cpu: "10m" }, defaultRequest: { cpu: "20m" } };

const port = (containerPort: number): object => ({ ports: [{ name: "http", containerPort }] });

function patchThePod(metadata: object): Step {
  return (play) => play.compare(patch(`pod ${nameOf(play.one("pods"))}`, { metadata }));
}

/** Makes ConfigMaps of the story's namespace the owners of `dependent`; `override` falsifies the references. */
function setOwners(dependent: string, owners: readonly string[], override: object = {}): Step {
  return (play) => {
    const ownerReferences = owners.map((name) => {
      return {
        apiVersion: "v1",
        kind: "ConfigMap",
        name,
        uid: uidOf(play.one("configmaps", name)),
        ...override,
      };
    });
    return play.compare(patch(`cm ${dependent}`, { metadata: { ownerReferences } }));
  };
}

/** An unavailable APIService affects every namespace, so this story shares its cluster with no other. */
export const DISCOVERY: Stories = {
  "discovery-failed": [
    "create cm content",
    apply(
      object("apiregistration.k8s.io/v1", "APIService", "v1.absent.example", {
        spec: {
          group: "absent.example",
          version: "v1",
          // The Service does not exist, so the API server has no address to dial.
          service: { namespace: "default", name: "absent" },
          groupPriorityMinimum: 100,
          versionPriority: 100,
        },
      }),
    ),
    3,
    "get apiservice v1.absent.example",
    "delete ns discovery-failed --wait=false",
    until("discovery has failed", (play) => has(play.one("namespaces"), "NamespaceDeletionDiscoveryFailure")),
    8,
    snapshot("held"),
    "delete apiservice v1.absent.example",
    until("it is gone", gone("namespaces")),
  ],
};

export const NAMESPACES: Stories = {
  "no-such-node": [
    apply(pod("lost", { nodeName: "absent" })),
    mark,
    3,
    "get pods",
    timed("it is collected", gone("pods"), 20),
  ],
  foreground: [
    apply(deployment("web")),
    rolledOut(),
    patchThePod(WITH_FINALIZER),
    "delete deploy web --cascade=foreground --wait=false",
    6,
    snapshot("held"),
    "get deploy,rs,pods",
    patchThePod(NO_FINALIZERS),
    until("it is gone", gone("deployments")),
  ],
  orphan: [
    apply(deployment("web", { replicas: 2 })),
    rolledOut(),
    "delete deploy web --cascade=orphan",
    2,
    snapshot("orphaned"),
    apply(deployment("web", { replicas: 2 })),
    rolledOut(),
    snapshot("adopted"),
    "delete deploy web",
    until("the pods are gone", gone("pods")),
    apply(object("v1", "ConfigMap", "stray", {}, { ownerReferences: [MISSING_OWNER] })),
    3,
    "get cm",
  ],
  "owner-elsewhere": [
    apply(
      ...["owner", "second", "kept", "wrong-name", "wrong-kind"].map((name) =>
        object("v1", "ConfigMap", name, {}),
      ),
    ),
    "create cm stray -n default",
    1,
    setOwners("kept", ["owner", "second"]),
    setOwners("stray -n default", ["owner"]),
    setOwners("wrong-name", ["owner"], { name: "other" }),
    setOwners("wrong-kind", ["owner"], { kind: "Secret" }),
    until("the wrong references are collected", gone("configmaps", "wrong-kind")),
    3,
    "get cm stray -n default",
    "delete cm second",
    3,
    snapshot("kept"),
    "delete cm owner",
    until("the dependent is gone", gone("configmaps", "kept")),
  ],
  namespace: [
    apply(deployment("web"), service("web"), object("v1", "ConfigMap", "held", {}, WITH_FINALIZER)),
    rolledOut(),
    "delete ns namespace --wait=false",
    mark,
    1,
    "create cm late",
    timed("the pods are gone", gone("pods"), 3),
    until("the service is gone", gone("services")),
    15,
    snapshot("held"),
    patch("cm held", { metadata: NO_FINALIZERS }),
    until("it is gone", gone("namespaces")),
    "delete ns default --dry-run=server",
  ],
  quota: [
    "create quota q --hard pods=3,requests.cpu=50m,count/configmaps=2,services.nodeports=0",
    3,
    apply(pod("bare")),
    apply(deployment("web", { replicas: 3 }, {}, cpu("20m"))),
    ready(2),
    10,
    "create cm a",
    "create cm b",
    apply(service("web", "web", { type: "NodePort" })),
    "describe quota",
    "get quota",
    snapshot("full"),
    "delete deploy web",
    5,
  ],
  limits: [
    apply(object("v1", "LimitRange", "l", { spec: { limits: [LIMIT] } })),
    1,
    apply(pod("plain")),
    apply(pod("big", {}, { resources: { limits: { cpu: "1" } } })),
    apply(pod("odd", {}, cpu("60m"))),
    ready(1),
    "label ns limits pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/warn=restricted",
    1,
    apply(pod("root")),
    apply(deployment("web")),
    3,
  ],
  endpoints: [
    apply(
      service("web", "web", { ports: [{ port: 80, targetPort: "http" }] }),
      service("all", "web", { publishNotReadyAddresses: true }),
      service("empty", "none"),
      service("manual", "", { selector: undefined }),
      service("outside", "web", { type: "ExternalName", externalName: "a.example" }),
      object("v1", "Endpoints", "manual", {
        subsets: [{ addresses: [{ ip: "192.0.2.1" }], ports: [{ port: 80 }] }],
      }),
    ),
    apply(pod("one", { terminationGracePeriodSeconds: 8 }, { ...port(80), ...SLEEPER }, labelled("web"))),
    ready(1),
    apply(pod("two", {}, port(8080), labelled("web"))),
    ready(2),
    apply(pod("unready", {}, { ...port(80), ...NEVER_READY }, labelled("web"))),
    6,
    snapshot("first"),
    "get endpoints",
    "delete pod one --wait=false",
    3,
    snapshot("ending"),
    ready(1),
    "delete svc web",
  ],
};
