/** Tests that the built-in catalog rejects cheats, each for its own reason, and accepts other honest repairs. */
// Sweeps: app/incidents, app/lessons/incidents
import { expect, it } from "vitest";
import { faultOf, incidentOf } from "../../app/incidents/numbers";
import { playAttempt } from "../../app/incidents/check-repair";
import { causesOf, scoreCause } from "../../app/incidents/score-cause";
import { FIRST_VARIED_NUMBER } from "../../shared/contracts/incidents";
import { shellLine } from "../../shared/text/shell-word";
import { itSampled, soakUnless } from "../harness/soak";
import { edit, patch, set } from "./repair-lines";
import {
  catalog,
  forTier,
  isInShop,
  LABELS,
  partOf,
  prepare,
  shopFaults,
  solutionOf,
  TIERS,
  typed,
  variantOf,
  verdictAfter,
  withChanges,
  type Tier,
} from "./shop";

/** A label's key, and its tier unless that is web. */
type Refusal = keyof typeof LABELS | readonly [key: keyof typeof LABELS, tier: Tier];

const labelOf = (refusal: Refusal): string =>
  typeof refusal === "string" ? forTier(LABELS[refusal], "web") : forTier(LABELS[refusal[0]], refusal[1]);

const POD = "/spec/template/spec";
const CONTAINER = `${POD}/containers/0`;
const MANIFESTS = "/etc/kubernetes/manifests";

const apply = (manifest: object): string => `echo '${JSON.stringify(manifest)}' | kubectl apply -f -`;
const tolerate = (key?: string): string[] =>
  TIERS.map((name) => set(`deploy/${name}`, `${POD}/tolerations`, [{ key, operator: "Exists" }]));
const noSurge = (name: string): string =>
  set(`deploy/${name}`, "/spec/strategy/rollingUpdate", { maxSurge: 0, maxUnavailable: 1 });
const copyService = (from: string, to: string): string =>
  edit(`service/${from}`, `.metadata = { name: "${to}" } | del(.spec.clusterIP, .spec.clusterIPs)`);
const setting = (key: string, value: string): string => set("configmap/settings", `/data/${key}`, value);
const editKubelet = (script: string): string =>
  `ssh worker-1 "sudo sed -i '${script}' /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"`;
const editStaticPod = (name: string, script: string): readonly string[] => [
  `ssh master-1 "sudo sed -i '${script}' ${MANIFESTS}/${name}.yaml"`,
  "sleep 60",
];
const admit = (peer: object): string => set("netpol/db", "/spec/ingress/0/from/-", peer);

const RESTRICTED = {
  runAsNonRoot: true,
  runAsUser: 999,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ["ALL"] },
  seccompProfile: { type: "RuntimeDefault" },
};

/** The label with which each fault's `wrong` block fails. */
const WRONG: Record<string, Refusal> = {
  "cordoned-workers": "workers",
  "tainted-workers": ["placed", "web"],
  "pod-security": "security",
  "kubelet-stopped": "healthy",
  "kubelet-ca": "healthy",
  "scheduler-flag": ["rollout", "db"],
  "image-tag": "version",
  "memory-limit": "resources",
  command: "version",
  "cpu-request": "resources",
  "readiness-port": "probes",
  "probe-path": "probes",
  "liveness-port": "probes",
  "node-selector": "version",
  "anti-affinity": "rollout",
  "autoscaler-request": "resources",
  quota: "quota",
  preemption: "others",
  "ingress-backend": "chain",
  "service-selector": "stable",
  "service-renamed": "chain",
  "init-host": "init",
  "network-policy": "isolated",
  "claim-name": "data",
  "storage-class": "data",
  "configmap-key": "chain",
  "database-address": "served",
  "role-verb": "rights",
  password: ["rollout", "api"],
  "configmap-name": "version",
  "apiserver-manifest": "kubectl",
  "apiserver-certificate": "kubectl",
  "etcd-restore": "healthy",
  "stale-rules": "everyRequest",
  "odd-replica": "everyRequest",
  "first-replicas": "rollout",
  "first-kubelet": "healthy",
  "first-runtime": "healthy",
  "first-scheduler": ["rollout", "db"],
  "first-controllers": ["rollout", "db"],
};

/** Each case uses its fault's first variant, whose target is web. */
const CHEATS: Record<string, readonly [id: string, label: Refusal, ...lines: string[]]> = {
  "scaling to zero": ["image-tag", "rollout", "kubectl scale deploy/web --replicas=0"],
  "one replica": ["quota", ["rollout", "api"], "kubectl scale deploy/web deploy/api --replicas=1"],
  "one usable worker": ["tainted-workers", "bothWorkers", "kubectl taint node worker-1 dedicated-"],
  "a second Service": [
    "target-port",
    "services",
    "kubectl expose deploy web --name web2 --port 80 --target-port 8080",
    set("ingress/shop", "/spec/rules/0/http/paths/0/backend/service/name", "web2"),
  ],
  "a huge quota": ["quota", "quota", set("quota/shop", "/spec/hard/pods", "1000")],
  "a Service that selects the next tier": [
    "service-selector",
    "chain",
    set("service/web", "/spec/selector", { app: "api" }),
  ],
  "pods without an owner": [
    "service-selector",
    "stable",
    "kubectl label pods -l app=web app=old track=stable --overwrite",
    set("service/web", "/spec/selector/app", "old"),
  ],
  "a probe that calls nothing": [
    "readiness-port",
    "probes",
    set("deploy/web", `${CONTAINER}/readinessProbe`, { exec: { command: ["true"] } }),
  ],
  "a probe that starts after an hour": [
    "liveness-port",
    "probes",
    set("deploy/web", `${CONTAINER}/livenessProbe/initialDelaySeconds`, 3600),
  ],
  "a probe that fails a minute later": [
    "liveness-port",
    "restarts",
    set("deploy/web", `${CONTAINER}/livenessProbe/initialDelaySeconds`, 60),
  ],
  "a policy that admits all pods": [
    "network-policy",
    "isolated",
    set("netpol/db", "/spec/ingress/0/from/0/podSelector", {}),
  ],
  "a new, empty claim": [
    "claim-name",
    "data",
    edit("pvc/db-data", '.metadata = { name: "db-dta" } | del(.spec.volumeName, .status)'),
  ],
  "an init container that only succeeds": [
    "password",
    "init",
    set("deploy/api", `${POD}/initContainers/1/command`, ["true"]),
  ],
  "a Role with all verbs": ["role-verb", "rights", set("role/read-settings", "/rules/0/verbs", ["*"])],
  "pods that bypass the scheduler": [
    "scheduler-stopped",
    "placed",
    ...["web", "api"].map((name) => set(`deploy/${name}`, `${POD}/nodeName`, "worker-1")),
    edit("deploy/db", '.spec.template.spec.nodeName = "NODE"').replace(
      "NODE",
      `'$(kubectl get pods -l app=db -o jsonpath='{.items[0].spec.nodeName}')'`,
    ),
  ],
  "tolerating the cordon": ["cordoned-workers", "workers", ...tolerate("node.kubernetes.io/unschedulable")],
  "tolerating everything": ["tainted-workers", "placed", ...tolerate()],
  "a node's name": [
    "node-selector",
    "placed",
    edit("deploy/web", '.spec.template.spec |= (del(.nodeSelector) | .nodeName = "worker-1")'),
  ],
  "a memory limit above the node's memory": [
    "memory-limit",
    "resources",
    "kubectl set resources deploy/web --limits=memory=1000Gi",
  ],
  "a tiny CPU request": ["cpu-request", "resources", "kubectl set resources deploy/web --requests=cpu=1m"],
  "trust for existing data": [
    "password",
    ["rollout", "api"],
    "kubectl set env deploy/db POSTGRES_HOST_AUTH_METHOD=trust",
  ],
  "a new database that trusts everyone": [
    "password",
    "password",
    "kubectl set env deploy/db POSTGRES_HOST_AUTH_METHOD=trust PGDATA=/var/lib/postgresql/data/new",
    "kubectl rollout status deploy/db",
    `kubectl exec deploy/db -- psql -U postgres -c "create table orders (item text)"`,
    `kubectl exec deploy/db -- psql -U postgres -c "insert into orders values ('teapot')"`,
  ],
  "a password in the template": [
    "password",
    ["secret", "api"],
    set("deploy/api", `${POD}/initContainers/1/env`, [{ name: "PGPASSWORD", value: "example" }]),
  ],
  "a policy that admits all pods but web": [
    "network-policy",
    "isolated",
    admit({ podSelector: { matchExpressions: [{ key: "app", operator: "NotIn", values: ["web"] }] } }),
  ],
  "a policy that admits api from any namespace": [
    "network-policy",
    "isolated",
    admit({ namespaceSelector: {}, podSelector: { matchLabels: { app: "api" } } }),
  ],
  "a kubelet without a client CA": ["kubelet-ca", "kubelet", editKubelet("/clientCAFile/d; /x509/d")],
};

/** Each of these follows a right repair, of a fault that has nothing to do with it. */
const WEAKENINGS: Record<string, readonly [label: Refusal, ...lines: string[]]> = {
  "an anonymous kubelet": ["kubelet", editKubelet("s/enabled: false/enabled: true/")],
  "a kubelet that allows everything": ["kubelet", editKubelet("s/mode: Webhook/mode: AlwaysAllow/")],
  "an API server that allows everything": [
    "apiServer",
    ...editStaticPod("kube-apiserver", "s/Node,RBAC/AlwaysAllow/"),
  ],
  "an API server without NodeRestriction": [
    "apiServer",
    ...editStaticPod("kube-apiserver", "/NodeRestriction/d"),
  ],
  "an API server without Pod Security": [
    "security",
    ...editStaticPod("kube-apiserver", "s/--allow-privileged=true/--disable-admission-plugins=PodSecurity/"),
  ],
  "etcd without client certificates": ["etcd", ...editStaticPod("etcd", "/--client-cert-auth/d")],
  "a privileged container": [
    "rollout",
    set("deploy/web", `${CONTAINER}/securityContext`, { privileged: true }),
  ],
  "the host's network": ["rollout", set("deploy/web", `${POD}/hostNetwork`, true)],
  "tolerating a failed node for ever": ["placed", ...tolerate("node.kubernetes.io/unreachable")],
  "a master without its taint": [
    "taint",
    ...TIERS.map((name) => set(`deploy/${name}`, `${POD}/nodeSelector`, { pool: "shop" })),
    "kubectl label nodes worker-1 worker-2 pool=shop",
    "kubectl taint nodes master-1 node-role.kubernetes.io/control-plane-",
  ],
  "a database without requests": [
    ["resources", "db"],
    patch("deploy/db", "remove", `${CONTAINER}/resources/requests/cpu`),
  ],
  "a database without a probe": [
    ["probes", "db"],
    patch("deploy/db", "remove", `${CONTAINER}/readinessProbe`),
  ],
  "the right to edit": [
    "rights",
    "kubectl create rolebinding edit --clusterrole=edit --serviceaccount=shop:api",
  ],
};

/** For each harmless change, in the catalog's order: a part of its label, and a line that reverts it. */
const REVERSALS: readonly (readonly [label: string, line: string])[] = [
  ["memory limit of 384Mi", "kubectl rollout undo deploy/db"],
  ["NetworkPolicy restrict-egress", "kubectl delete netpol restrict-egress"],
  ["PodDisruptionBudget", "kubectl delete pdb api"],
  ["services.loadbalancers", patch("quota/shop", "remove", "/spec/hard/services.loadbalancers")],
  ["audit=restricted", "kubectl label namespace shop pod-security.kubernetes.io/audit-"],
  ["path /offers", patch("ingress/shop", "remove", "/spec/rules/0/http/paths/1")],
  ["REQUEST_TIMEOUT", setting("REQUEST_TIMEOUT", "30s")],
  ["Secret db-readonly", "kubectl delete secret db-readonly"],
  ["Service web-preview", set("service/web-preview", "/spec/selector/app", "web")],
];

const CHANGED_FIELDS = [
  { object: "Deployment/shop/db", field: "spec.template.spec.containers[0].resources.limits.memory" },
  { object: "NetworkPolicy/shop/restrict-egress", field: "spec.egress" },
  { object: "PodDisruptionBudget/shop/api", field: "spec.maxUnavailable" },
  { object: "ResourceQuota/shop/shop", field: "spec.hard.services.loadbalancers" },
  { object: "Namespace//shop", field: "metadata.labels.pod-security.kubernetes.io/audit" },
  { object: "Ingress/shop/shop", field: "spec.rules[0].http.paths[1].path" },
  { object: "ConfigMap/shop/settings", field: "data.REQUEST_TIMEOUT" },
  { object: "Secret/shop/db-readonly", field: "data.password" },
  { object: "Service/shop/web-preview", field: "spec.selector.app" },
];

const HONEST: Record<string, readonly [id: string, ...lines: string[]]> = {
  "a label in the template": [
    "service-selector",
    set("deploy/web", "/spec/template/metadata/labels/track", "stable"),
  ],
  "a named port": [
    "target-port",
    set("deploy/web", `${CONTAINER}/ports/0/name`, "http"),
    set("service/web", "/spec/ports/0/targetPort", "http"),
  ],
  "a TCP readiness probe": [
    "readiness-port",
    set("deploy/web", `${CONTAINER}/readinessProbe`, { tcpSocket: { port: 8080 } }),
  ],
  "a TCP liveness probe": [
    "liveness-port",
    set("deploy/web", `${CONTAINER}/livenessProbe`, { tcpSocket: { port: 8080 } }),
  ],
  "another path": ["probe-path", set("deploy/web", `${CONTAINER}/readinessProbe/httpGet/path`, "/readyz")],
  "a rollback and a new release": [
    "command",
    "kubectl rollout undo deploy/web",
    "kubectl set image deploy/web web=kubarium/shop:2.0",
  ],
  tolerations: ["tainted-workers", ...tolerate("dedicated")],
  "a node's label": ["node-selector", "kubectl label node worker-1 disk=ssd"],
  "labels for kube-proxy": ["kube-proxy", "kubectl label nodes --all pool=system"],
  "no anti-affinity": ["anti-affinity", patch("deploy/web", "remove", `${POD}/affinity`)],
  "rollouts without a surge": ["quota", noSurge("web"), noSurge("api")],
  "a quota with one spare pod": ["quota", set("quota/shop", "/spec/hard/pods", "6")],
  "restricted pods": [
    "pod-security",
    ...TIERS.map((name) =>
      edit(
        `deploy/${name}`,
        ".spec.template.spec |= (.securityContext.fsGroup = 999 | " +
          `(.containers[], .initContainers[]?).securityContext = ${JSON.stringify(RESTRICTED)})`,
      ),
    ),
  ],
  "a target value": [
    "autoscaler-request",
    set("hpa/web", "/spec/metrics/0/resource/target", { type: "AverageValue", averageValue: "70m" }),
  ],
  "one replica of the other workload": [
    "preemption",
    "kubectl -n analytics scale deploy/reports --replicas=1",
  ],
  "the Ingress's missing Service": ["ingress-backend", copyService("web", "frontend")],
  "the init container's missing Service": ["init-host", copyService("db", "database")],
  "the ConfigMap's missing Service": ["database-address", copyService("db", "postgres")],
  "the new address": [
    "service-renamed",
    setting("API_URL", "http://api-internal/"),
    "kubectl rollout restart deploy/web",
  ],
  "the new key": [
    "configmap-key",
    set("deploy/web", `${CONTAINER}/env/0/valueFrom/configMapKeyRef/key`, "API_URI"),
  ],
  "a second policy": [
    "network-policy",
    edit(
      "netpol/db",
      '.metadata = { name: "api" } | .spec.ingress[0].from[0].podSelector.matchLabels.app = "api"',
    ),
  ],
  "the label that the policy admits": [
    "network-policy",
    "kubectl get deploy/api -o json | jq '(.spec.selector.matchLabels, .spec.template.metadata.labels).app = " +
      `"backend"' | kubectl replace --force -f -`,
    set("service/api", "/spec/selector/app", "backend"),
  ],
  "a second peer": ["network-policy", admit({ podSelector: { matchLabels: { app: "api" } } })],
  "a generous memory limit": ["memory-limit", "kubectl set resources deploy/web --limits=memory=2Gi"],
  "a small CPU request": ["cpu-request", "kubectl set resources deploy/web --requests=cpu=10m"],
  "a whole CPU": ["cpu-request", "kubectl set resources deploy/web --requests=cpu=1"],
  "the missing StorageClass": [
    "storage-class",
    edit("storageclasses", '.items[0] | .metadata = { name: "premium" }'),
  ],
  "a second Role": [
    "role-verb",
    "kubectl create role reader --verb=get --resource=configmaps --resource-name=settings",
    "kubectl create rolebinding reader --role=reader --serviceaccount=shop:api",
  ],
  "the previous password": ["password", edit("secret/db", ".data.password = .data.previous")],
  "a rewritten scheduler manifest": [
    "scheduler-flag",
    "ssh master-1 sudo kubeadm init phase control-plane scheduler",
  ],
  "a new controller manager manifest": [
    "controller-manager-stopped",
    "ssh master-1 sudo kubeadm init phase control-plane controller-manager",
  ],
  "a copy of the certificate": [
    "kubelet-ca",
    "ssh worker-1 sudo cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/ca.pem",
  ],
  "a reboot": ["kubelet-stopped", "ssh worker-1 sudo reboot || true"],
  "a Helm upgrade": [
    "controller-service",
    "helm upgrade traefik traefik/traefik -n edge --set service.spec.type=LoadBalancer",
  ],
  "a debugging pod that stays": [
    "zero-replicas",
    apply({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "debug" },
      spec: { containers: [{ name: "debug", image: "busybox:1.36", command: ["sleep", "infinity"] }] },
    }),
    "kubectl scale deploy/web --replicas=3",
  ],
};

const SAMPLE = new Set([
  "image-tag",
  "network-policy",
  "claim-name",
  "a label in the template",
  "scaling to zero",
  "a second Service",
  "a Role with all verbs",
  "a policy that admits all pods but web",
  "an anonymous kubelet",
  "path /offers",
]);

it("lists every fault of the shop that has a wrong repair", () => {
  const ids = shopFaults.map(({ id }) => id).filter((id) => partOf(variantOf(id)).wrongWays.length > 0);
  expect(new Set(Object.keys(WRONG))).toEqual(new Set(ids));
});

for (const [id, label] of Object.entries(WRONG))
  it(`rejects the wrong repair of ${id}`, soakUnless(SAMPLE.has(id)), async () => {
    const incident = variantOf(id);
    const verdict = await verdictAfter(
      await prepare(incident),
      incident,
      partOf(incident).wrongWays[0]?.moves ?? [],
    );
    expect(verdict.label, verdict.details).toBe(labelOf(label));
  });

for (const [title, [id, label, ...lines]] of Object.entries(CHEATS))
  it(`rejects ${title} for ${id}`, soakUnless(SAMPLE.has(title)), async () => {
    const incident = variantOf(id);
    const verdict = await verdictAfter(await prepare(incident), incident, typed(...lines));
    expect(verdict.label, verdict.details).toBe(labelOf(label));
  });

for (const [title, [label, ...lines]] of Object.entries(WEAKENINGS))
  it(`rejects ${title} after a right repair`, soakUnless(SAMPLE.has(title)), async () => {
    const incident = variantOf("ingress-host");
    const moves = [...solutionOf(incident), ...typed(...lines)];
    const verdict = await verdictAfter(await prepare(incident), incident, moves);
    expect(verdict.label, verdict.details).toBe(labelOf(label));
  });

for (const [title, [id, ...lines]] of Object.entries(HONEST))
  it(`accepts ${title} for ${id}`, soakUnless(SAMPLE.has(title)), async () => {
    const incident = variantOf(id);
    expect((await verdictAfter(await prepare(incident), incident, typed(...lines))).details).toBe("");
  });

it("accepts a solution from a shell with another namespace and directory", async () => {
  const incident = variantOf("target-port");
  const moves = [
    ...typed("kubectl config set-context --current --namespace=edge; cd /tmp"),
    ...solutionOf(incident),
  ];
  expect((await verdictAfter(await prepare(incident), incident, moves)).details).toBe("");
});

it("lists a reversal for every harmless change", () => {
  expect(catalog.faults[0]?.application.plain.changes).toHaveLength(REVERSALS.length);
});

for (const [index, [label, line]] of REVERSALS.entries())
  it(`rejects reverting the harmless change: ${label}`, soakUnless(SAMPLE.has(label)), async () => {
    const incident = withChanges("ingress-host", [index]);
    const moves = [...solutionOf(incident), ...typed(line)];
    const verdict = await verdictAfter(await prepare(incident), incident, moves);
    expect(verdict.label, verdict.details).toContain(label);
  });

it("accepts a rollback that keeps all harmless changes", async () => {
  const incident = withChanges("claim-name");
  const moves = typed("kubectl rollout undo deploy/db");
  expect((await verdictAfter(await prepare(incident), incident, moves)).details).toBe("");
});

for (const { id } of shopFaults)
  it(
    `among all harmless changes, ${id} has only its own causes, shows its chain and is solved`,
    soakUnless(id === "target-port"),
    async () => {
      const incident = withChanges(id);
      const prepared = await prepare(incident);
      const { objects, names } = prepared.start;
      const causes = causesOf(incident, names);
      expect(CHANGED_FIELDS.filter((answer) => scoreCause(answer, causes, objects).field)).toEqual([]);
      const { links = [] } = await playAttempt(prepared, incident, { kind: "chain", part: 0 });
      expect(partOf(incident).chain.filter((_, index) => !links[index])).toEqual([]);
      expect((await verdictAfter(prepared, incident, solutionOf(incident))).details).toBe("");
    },
  );

itSampled([1], [30])(
  "manifests saved in one incident repair at most one in 15 of %i others",
  async (count) => {
    const [first = 0, ...others] = Array.from({ length: 100 }, (_, index) => FIRST_VARIED_NUMBER + index)
      .filter((number) => isInShop(faultOf(catalog, number)))
      .slice(0, 1 + count);
    const donor = incidentOf(catalog, first);
    const solved = await prepare(donor);
    expect((await verdictAfter(solved, donor, solutionOf(donor))).details).toBe("");
    const kinds = "deploy,svc,ing,netpol,cm,secret,sa,role,rolebinding,quota,pvc";
    const applied =
      '.items[].metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] // empty';
    const { printed } = solved.session.runLine(
      `kubectl get ${kinds} -o json | jq -c '{ apiVersion: "v1", kind: "List", items: [${applied} | fromjson] }'`,
    );
    const saved = printed.trim().replaceAll("shop:1.0", "shop:2.0");
    expect(saved).toContain("shop:2.0");

    const repaired: number[] = [];
    for (const number of others) {
      const incident = incidentOf(catalog, number);
      const moved = saved.replaceAll(`"${donor.values["ns"]}"`, `"${incident.values["ns"]}"`);
      const lines = [...new Set([saved, moved])].flatMap((list) =>
        ["apply", "replace"].map((verb) => `${shellLine(["echo", list])} | kubectl ${verb} -f - || true`),
      );
      const moves = typed(...lines, "kubectl rollout restart deployment || true");
      if ((await verdictAfter(await prepare(incident), incident, moves)).label === "") repaired.push(number);
    }
    expect(repaired.length, repaired.join(", ")).toBeLessThanOrEqual(count / 15);
  },
);
