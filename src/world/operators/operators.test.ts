import { expect, it } from "vitest";
import { smallTerminal } from "../../testing/harness/page-terminal";
import { CALICO_OPERATORS } from "../calico/operator";
import { DATABASE_OPERATORS } from "./databases";
import { MONITORING_KINDS } from "../prometheus/operator";
import { OTHER_OPERATORS } from "./services";
import { ROLLOUT } from "../argo-rollouts/controller";
import { SCALED_OBJECT } from "../keda/keda";

const KINDS = [...CALICO_OPERATORS, ...DATABASE_OPERATORS, ...MONITORING_KINDS, ...OTHER_OPERATORS];

/** Builds a minimal CRD. */
function definition(text: string): string {
  const [, group = "", version = "", kind = "", plural = ""] = /^(.*)\/(\S+) (\S+) (\S+)/.exec(text) ?? [];
  const scope = text.endsWith(" cluster") ? "Cluster" : "Namespaced";
  const schema = "{openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}";
  return (
    "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, " +
    `metadata: {name: ${plural}.${group}}, spec: {group: ${group}, scope: ${scope}, ` +
    `names: {kind: ${kind}, plural: ${plural}}, versions: [{name: ${version}, served: true, storage: true, ` +
    `subresources: {status: {}}, schema: ${schema}}]}}`
  );
}

const operator = (image: string, name = "operator"): string => `
apiVersion: v1
kind: ServiceAccount
metadata: {name: operator}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: operator, namespace: default}]
---
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec: {serviceAccountName: operator, containers: [{name: main, image: "${image}"}]}`;

const apply = (...texts: readonly string[]): string =>
  `kubectl apply -f - <<'EOF'\n${texts.join("\n---\n")}\nEOF`;
const kindOf = (name: string): string => KINDS.find(({ kind }) => kind.includes(` ${name} `))?.kind ?? "";

it("creates a cluster's pods, maintains the replica count and reports status", () => {
  const ask = smallTerminal({ workers: 3 });
  const cluster = (instances: number): string =>
    "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, " +
    `spec: {instances: ${instances}, storage: {size: 2Gi}}}`;
  ask(apply(definition(kindOf("Cluster")), operator("ghcr.io/cloudnative-pg/cloudnative-pg:1.28.0")));
  ask(`sleep 5; ${apply(cluster(3))}`);
  expect(ask("kubectl wait --for=condition=Ready clusters.postgresql.cnpg.io/db --timeout=120s")).toContain(
    "condition met",
  );
  expect(ask("kubectl get pods -l role=replica -o name")).toBe("pod/db-2\npod/db-3\n");
  expect(ask("kubectl get pvc db-3 -o jsonpath='{.status.capacity.storage}'")).toBe("2Gi");
  expect(ask("kubectl get secret db-app -o jsonpath='{.data.username}' | base64 -d")).toBe("app");
  ask(apply(cluster(2)));
  expect(ask("sleep 20; kubectl get pods -l cnpg.io/cluster=db -o name")).toBe("pod/db-1\npod/db-2\n");
  ask("kubectl delete pod db-1");
  expect(ask("sleep 20; kubectl get pod db-1 --no-headers")).toContain("Running");
  ask("kubectl delete clusters.postgresql.cnpg.io db");
  expect(ask("sleep 40; kubectl get pods -l cnpg.io/cluster=db")).toContain("No resources found");
});

it("assigns Kafka node IDs across all pools", () => {
  const ask = smallTerminal({ workers: 3 });
  const pool = (name: string, replicas: number): string =>
    "{apiVersion: kafka.strimzi.io/v1, kind: KafkaNodePool, " +
    `metadata: {name: ${name}, labels: {strimzi.io/cluster: my}}, spec: {replicas: ${replicas}}}`;
  ask(apply(definition(kindOf("KafkaNodePool")), operator("quay.io/strimzi/operator:0.49.1")));
  ask(`sleep 5; ${apply(pool("controller", 1), pool("broker", 2))}`);
  expect(ask("sleep 15; kubectl get pods -l strimzi.io/cluster=my -o name")).toBe(
    "pod/my-broker-0\npod/my-broker-1\npod/my-controller-2\n",
  );
});

it("a Rollout replaces its pods, and a ScaledObject scales its target", () => {
  const ask = smallTerminal({ workers: 3 });
  const rollout = (image: string): string => `
apiVersion: argoproj.io/v1alpha1
kind: Rollout
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "${image}"}]}}`;
  const scaled = `
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: api}
spec: {scaleTargetRef: {name: api}, maxReplicaCount: 5, triggers: [{type: cpu, metadata: {value: "50"}}]}`;
  ask(apply(definition(ROLLOUT), definition(SCALED_OBJECT)));
  ask(
    apply(
      operator("quay.io/argoproj/argo-rollouts:v1.8.3"),
      operator("ghcr.io/kedacore/keda:2.18.0", "keda"),
    ),
  );
  ask(`sleep 5; ${apply(rollout("nginx:1.28"), scaled)}`);
  const images = "kubectl get pods -l app=web -o jsonpath='{.items[*].spec.containers[*].image}'";
  expect(ask(`sleep 20; ${images}`)).toBe("nginx:1.28 nginx:1.28");
  ask(apply(rollout("nginx:1.29")));
  expect(ask(`sleep 30; ${images}`)).toBe("nginx:1.29 nginx:1.29");
  expect(ask("kubectl get rollout web -o jsonpath='{.status.phase}'")).toBe("Healthy");
  const steps = '{"spec":{"strategy":{"canary":{"steps":[{"pause":{"duration":"1m30s"}}]}}}}';
  ask(`kubectl patch rollout web --type=merge -p '${steps}'; ${apply(rollout("nginx:1.27"))}`);
  const phase = "sleep 70; kubectl get rollout web -o jsonpath='{.status.phase}'";
  expect([ask(phase), ask(phase)]).toEqual(["Paused", "Healthy"]);
  expect(ask("kubectl get hpa --no-headers")).toMatch(/^keda-hpa-api +Deployment\/api .* 1 +5 /);
});

it("creates valid pods for every managed kind", () => {
  const ask = smallTerminal({ workers: 3 });
  const all = KINDS.filter((row) => !row.kind.startsWith("kafka.strimzi.io/v1beta2"));
  ask(apply(...all.map(({ kind }) => definition(kind))));
  const first = new Set(all.map(({ image }) => image.split(" ")[0]));
  for (const [i, image = ""] of [...first].entries()) ask(apply(operator(image, `o${i}`)));
  const spec =
    "{nodeSets: [{name: a, count: 1}], replsets: [{name: rs0, size: 1}], entityOperator: {}, count: 1}";
  const objects = all.map(({ kind }, i) => {
    const [api, name] = kind.split(" ");
    const metadata = `{name: c${i}, labels: {strimzi.io/cluster: k${i}}}`;
    return `{apiVersion: ${api}, kind: ${name}, metadata: ${metadata}, spec: ${spec}}`;
  });
  ask(apply(...objects));
  ask("sleep 30");
  const owners = ask(
    "kubectl get pods,statefulsets,deployments -A -o jsonpath='{.items[*].metadata.ownerReferences[*].name}'",
  );
  expect(all.filter((_, i) => !owners.split(" ").includes(`c${i}`)).map(({ kind }) => kind)).toEqual([]);
  expect(ask("for p in $(kubectl get pods -o name); do kubectl logs $p; done")).not.toContain("error");
});

it.each([
  ["ghcr.io/cloudnative-pg/cloudnative-pg:1.28.0", kindOf("Cluster")],
  ["bitnami/sealed-secrets-controller:0.33.1", "bitnami.com/v1alpha1 SealedSecret sealedsecrets"],
  ["ghcr.io/fluxcd/source-controller:v1.7.4", "source.toolkit.fluxcd.io/v1 GitRepository gitrepositories"],
])("%s retries status updates with a late CRD and a Role without the watch verb", (image, text) => {
  const ask = smallTerminal({ workers: 3 });
  const [api, kind, plural] = text.split(" ");
  const role = (resources: string): string =>
    "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: own}, " +
    `rules: [{apiGroups: ["*"], resources: [${resources}], verbs: [get, list, create, patch]}]}`;
  ask(apply(role(`${plural}, secrets, services, pods, persistentvolumeclaims`)));
  ask("kubectl create rolebinding own --role=own --serviceaccount=default:default");
  ask(`kubectl run operator --image=${image}; sleep 40; ${apply(definition(text))}`);
  const spec = "{instances: 1, interval: 1h}";
  ask(`sleep 2; ${apply(`{apiVersion: ${api}, kind: ${kind}, metadata: {name: one}, spec: ${spec}}`)}`);
  const status = `kubectl get ${plural} one -o jsonpath='{.status}'`;
  expect(ask(`sleep 60; ${status}`)).toBe("");
  ask(apply(role('"*"')));
  expect(ask(`sleep 15; ${status}`)).toContain("conditions");
  expect(ask("kubectl logs operator")).toMatch(/Reconciler error: .*forbidden/);
});
