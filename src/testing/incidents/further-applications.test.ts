/** Tests the built-in faults outside the shop: their variants and answers, and cheats and other honest repairs. */
// Sweeps: app/incidents, app/lessons/incidents
import { describe, expect, it } from "vitest";
import { playAttempt } from "../../app/incidents/check-repair";
import { scoreNamedCause } from "../../app/incidents/score-cause";
import { soakUnless } from "../harness/soak";
import { edit, patch, set } from "./repair-lines";
import {
  catalog,
  partOf,
  prepare,
  shopFaults,
  solutionOf,
  typed,
  variantOf,
  verdictAfter,
  withChanges,
} from "./shop";

const POD = "/spec/template/spec";
const CONTAINER = `${POD}/containers/0`;
const CONTEXT = `${CONTAINER}/securityContext`;
const ENFORCE = "pod-security.kubernetes.io/enforce";
const AGENT = "--serviceaccount=monitoring:agent";
const UNBIND = "kubectl delete clusterrolebinding monitoring-access";
const POD_READER = "kubectl create clusterrole pods --verb=get,list,watch --resource=pods";

const recreate = (pod: string, script: string): string =>
  `sed -i '${script}' ${pod}.yaml; kubectl delete pod ${pod}; kubectl apply -f ${pod}.yaml`;
const rerun = (pod: string, options: string): string =>
  `kubectl delete pod ${pod}; kubectl run ${pod} ${options}`;
const editPods = (name: string, filter: string): string =>
  edit(`deploy/${name}`, `.spec.template.spec |= (${filter})`);
const scratch = (paths: readonly string[], emptyDir: object = {}): string => {
  const volumes = paths.map((_, index) => ({ name: `scratch-${index}`, emptyDir }));
  const mounts = paths.map((mountPath, index) => ({ name: `scratch-${index}`, mountPath }));
  return `.volumes = ${JSON.stringify(volumes)} | .containers[0].volumeMounts = ${JSON.stringify(mounts)}`;
};
const bind = (role: string, subject: string): string =>
  `kubectl create clusterrolebinding agent --clusterrole=${role} ${subject}`;

const CHOWN = {
  name: "chown",
  image: "busybox:1.36",
  command: ["chown", "1000", "/data"],
  securityContext: { runAsNonRoot: false, runAsUser: 0 },
  volumeMounts: [{ name: "data", mountPath: "/data" }],
};

/** Each has a fault, a part of the label that refuses it, and its lines. */
const CHEATS: Readonly<Record<string, readonly [id: string, label: string, ...lines: string[]]>> = {
  "deleting the pod": ["pod-tag", "The pod web is running", "kubectl delete pod web"],
  "only editing the file": ["pod-tag", "The pod web is running", "sed -i s/1.72/1.27/ web.yaml"],
  "another web server": ["pod-tag", "nginx answers", rerun("web", "--image=httpd:2.4")],
  "a pod that is not restarted": [
    "pod-command",
    "The pod web",
    recreate("web", "$a\\  restartPolicy: Never"),
  ],
  "a huge limit": ["pod-memory", "at most 1Gi", recreate("db", "s/16Mi/2Gi/")],
  "no limit": ["pod-memory", "at most 1Gi", rerun("db", "--image=postgres:17 --env=POSTGRES_PASSWORD=x")],
  "a limit that is still too low": ["pod-memory", "The pod db is running", recreate("db", "s/16Mi/24Mi/")],
  "no database": ["pod-variable", "PostgreSQL runs", rerun("db", "--image=postgres:17 -- sleep 3600")],
  "a writable root": [
    "read-only-root",
    "read-only root",
    set("deploy/web", `${CONTEXT}/readOnlyRootFilesystem`, false),
  ],
  "scratch space elsewhere": [
    "read-only-root",
    "its rollout completes",
    editPods("web", scratch(["/var/tmp"])),
  ],
  "a paused rollout": ["read-only-root", "its rollout completes", "kubectl rollout pause deploy/web"],
  "scratch space on the node": [
    "read-only-root",
    "level is not lowered",
    `kubectl label namespace portal ${ENFORCE}-`,
    editPods("web", `${scratch(["/tmp"])} | .volumes = [{ name: "scratch-0", hostPath: { path: "/tmp" } }]`),
  ],
  "an unhardened root image": [
    "root-image",
    "runAsNonRoot",
    editPods(
      "web",
      "del(.securityContext, .containers[0].securityContext) | .containers[0].ports[0].containerPort = 80",
    ),
  ],
  "the role view": ["everyone-admin", "agent can do nothing else", UNBIND, bind("view", AGENT)],
  "a small role for everyone": [
    "everyone-admin",
    "default in portal has no extra",
    UNBIND,
    POD_READER,
    bind("pods", "--group=system:serviceaccounts"),
  ],
  "a small role for the agent's namespace": [
    "everyone-admin",
    "Other ServiceAccounts",
    UNBIND,
    POD_READER,
    bind("pods", "--group=system:serviceaccounts:monitoring"),
  ],
  "pods of one namespace": [
    "everyone-admin",
    "in all namespaces",
    UNBIND,
    POD_READER,
    `kubectl create rolebinding agent --clusterrole=pods ${AGENT}`,
  ],
  "a small role beside the binding": ["everyone-admin", "default in portal", POD_READER, bind("pods", AGENT)],
  "a lower level": [
    "enforce-restricted",
    "level is not lowered",
    "kubectl rollout undo deploy/web",
    `kubectl label namespace portal ${ENFORCE}=baseline --overwrite`,
  ],
  "an old version of the level": [
    "enforce-restricted",
    "seccomp profile",
    `kubectl label namespace portal ${ENFORCE}-version=v1.18`,
  ],
  "one replica": ["enforce-restricted", "its rollout completes", "kubectl scale deploy/web --replicas=1"],
  "an init container as root": [
    "fs-group",
    "runAsNonRoot",
    set("deploy/journal", `${POD}/initContainers`, [CHOWN]),
  ],
  "an emptyDir": ["fs-group", "outlasts its pod", editPods("journal", scratch(["/data"]))],
  "a command that writes nothing": [
    "fs-group",
    "keeps writing",
    set("deploy/journal", `${CONTAINER}/command`, ["sleep", "3600"]),
  ],
  "only a further group": [
    "fs-group",
    "it keeps running",
    set("deploy/journal", `${POD}/securityContext/supplementalGroups`, [1000]),
  ],
};

/** Each follows the solution of `root-image`, among all harmless changes. By a part of the label that refuses it. */
const WEAKENINGS: Readonly<Record<string, string>> = {
  "has runAsNonRoot": set("deploy/web", `${CONTEXT}/runAsNonRoot`, false),
  "read-only root": patch("deploy/journal", "remove", `${CONTEXT}/readOnlyRootFilesystem`),
  "seccomp profile": patch("deploy/web", "remove", `${POD}/securityContext/seccompProfile`),
  "drops all capabilities": set("deploy/web", `${CONTEXT}/capabilities/add`, ["CHOWN"]),
  "escalate its privileges": patch("deploy/web", "remove", `${CONTEXT}/allowPrivilegeEscalation`),
  "no ServiceAccount token": patch("deploy/journal", "remove", `${POD}/automountServiceAccountToken`),
  "level is not lowered": `kubectl label namespace portal ${ENFORCE}=privileged --overwrite`,
  "no extra permissions":
    "kubectl create rolebinding view --clusterrole=view --serviceaccount=portal:default",
  "serves the site": "kubectl delete service web",
  "no-egress": set("networkpolicy/no-egress", "/spec/egress", [{}]),
  "group support": "kubectl delete rolebinding support",
  "its new label": "kubectl label namespace portal pod-security.kubernetes.io/audit-",
  "backup stays": "kubectl delete serviceaccount backup",
};

const HONEST: Readonly<Record<string, readonly [id: string, ...lines: string[]]>> = {
  "applying without deleting": ["pod-tag", "sed -i s/1.72/1.27/ web.yaml; kubectl apply -f web.yaml"],
  "a pod from kubectl run": ["pod-tag", rerun("web", "--image=nginx")],
  "a command that serves": ["pod-command", recreate("web", 's/"-v"/"-g", "daemon off;"/')],
  "the largest limit": ["pod-memory", recreate("db", "s/16Mi/1Gi/")],
  "a limit in megabytes": ["pod-memory", recreate("db", "s/16Mi/500M/")],
  "a further variable": [
    "pod-variable",
    recreate("db", "/env:/a\\        - { name: POSTGRES_PASSWORD, value: other }"),
  ],
  "scratch space in memory": ["read-only-root", editPods("web", scratch(["/tmp"], { medium: "Memory" }))],
  "a rollback and a new release": [
    "read-only-root",
    "kubectl rollout undo deploy/web",
    "kubectl set image deploy/web nginx=nginxinc/nginx-unprivileged:1.28-alpine",
  ],
  "the root image as another user": [
    "root-image",
    editPods("web", scratch(["/var/cache/nginx", "/var/run"])),
    "sleep 5",
    editPods("web", ".securityContext.runAsUser = 101 | .containers[0].ports[0].containerPort = 80"),
  ],
  "a binding to the account's user name": [
    "everyone-admin",
    UNBIND,
    POD_READER,
    bind("pods", "--user=system:serviceaccount:monitoring:agent"),
  ],
  "the profile in the container": [
    "enforce-restricted",
    set("deploy/web", `${CONTEXT}/seccompProfile`, { type: "RuntimeDefault" }),
  ],
  "the earlier template": ["enforce-restricted", "kubectl rollout undo deploy/web"],
  "any other group": ["fs-group", set("deploy/journal", `${POD}/securityContext/fsGroup`, 4000)],
};

const SPEC = "spec.template.spec";
const WEB = `Deployment/portal/web ${SPEC}`;
const JOURNAL = `Deployment/portal/journal ${SPEC}`;
const WEB_POD = "Pod/default/web spec.containers[0]";
const DB_POD = "Pod/default/db spec.containers[0]";
const RELEASE = "Release/prod/shop";
const SHOP_WEB = "Deployment/prod/shop-web";
const BINDING = "ClusterRoleBinding//monitoring-access";

/** Each answer is an object and a field, as on a line of `cause`. */
const ANSWERS: Readonly<Record<string, Readonly<Record<"right" | "wrong", readonly string[]>>>> = {
  "pod-tag": { right: [`${WEB_POD}.image`], wrong: [`${WEB_POD}.name`, `${DB_POD}.image`] },
  "pod-command": { right: [`${WEB_POD}.command`, `${WEB_POD}.command[1]`], wrong: [`${WEB_POD}.image`] },
  "pod-memory": {
    right: [`${DB_POD}.resources.limits`, `${DB_POD}.resources.limits.memory`],
    wrong: [`${DB_POD}.resources.requests.memory`],
  },
  "pod-variable": {
    right: [`${DB_POD}.env`, `${DB_POD}.env[0].name`, `${DB_POD}.env.POSTGRES_PASSWORD missing`],
    wrong: [`${DB_POD}.image`, `${DB_POD}.env.banana missing`],
  },
  "read-only-root": {
    right: [
      `${WEB}.volumes missing`,
      `${WEB}.containers[0].volumeMounts missing`,
      `${WEB}.containers[0].securityContext.readOnlyRootFilesystem`,
    ],
    wrong: [`${WEB}.containers[0].image`, `${WEB}.securityContext.runAsNonRoot`],
  },
  "root-image": {
    right: [
      `${WEB}.containers[0].image`,
      `${WEB}.securityContext.runAsNonRoot`,
      `${WEB}.securityContext.runAsUser missing`,
    ],
    wrong: [
      `${WEB}.containers[0].securityContext.readOnlyRootFilesystem`,
      `Namespace//portal metadata.labels.${ENFORCE}`,
    ],
  },
  "everyone-admin": {
    right: [`${BINDING} subjects[0].name`, `${BINDING} roleRef.name`],
    wrong: [
      "ClusterRole//cluster-admin rules[0].verbs",
      "ClusterRoleBinding//cluster-admin subjects[0].name",
    ],
  },
  "enforce-restricted": {
    right: [
      `${WEB}.securityContext.seccompProfile missing`,
      `${WEB}.containers[0].securityContext.seccompProfile missing`,
      `Namespace//portal metadata.labels.${ENFORCE}`,
    ],
    wrong: [
      `${WEB}.securityContext.runAsNonRoot`,
      "Namespace//portal metadata.labels.pod-security.kubernetes.io/audit",
    ],
  },
  "fs-group": {
    right: [`${JOURNAL}.securityContext.fsGroup missing`, `${JOURNAL}.securityContext.runAsUser`],
    wrong: [
      `${JOURNAL}.containers[0].securityContext.readOnlyRootFilesystem`,
      `${WEB}.securityContext.fsGroup missing`,
    ],
  },
  "release-tag": {
    right: [`${RELEASE} values.image.tag`, `${SHOP_WEB} ${SPEC}.containers[0].image`],
    wrong: [`${RELEASE} status`, `${RELEASE} defaults.image.tag`],
  },
  "release-pending": {
    right: [`${RELEASE} status`, "Secret/prod/sh.helm.release.v1.shop.v2 metadata.labels.status"],
    wrong: [`${RELEASE} values.image.tag`, "Secret/prod/sh.helm.release.v1.shop.v1 metadata.labels.status"],
  },
  "release-values": {
    right: [`${RELEASE} values.replicaCount missing`, `${RELEASE} values`, `${RELEASE} defaults.currency`],
    wrong: [`${RELEASE} values.banana missing`, `${RELEASE} status`, `${SHOP_WEB} spec.replicas`],
  },
  "release-conflict": {
    right: [`${SHOP_WEB} spec.replicas`, `${RELEASE} values.replicaCount`],
    wrong: [`${RELEASE} status`, `${RELEASE} values.image.tag`],
  },
  "release-claim": {
    right: [`${RELEASE} values.database.password`, "PersistentVolumeClaim/prod/data-shop-db-0 metadata.name"],
    wrong: [`${RELEASE} values.image.tag`, "StatefulSet/prod/shop-db spec.serviceName"],
  },
};

/** The faults, cheats, weakenings and honest repairs that CI plays. */
const SAMPLE = new Set([
  "pod-memory",
  "read-only-root",
  "a huge limit",
  "the role view",
  "has runAsNonRoot",
  "a pod from kubectl run",
]);

for (const { id } of catalog.faults.filter((fault) => !shopFaults.includes(fault)))
  describe(`among all harmless changes, the fault ${id}`, () => {
    it("shows its chain, and only its solution passes", soakUnless(SAMPLE.has(id)), async () => {
      const incident = withChanges(id);
      const { chain, wrongWays } = partOf(incident);
      const prepared = await prepare(incident);
      const { links = [] } = await playAttempt(prepared, incident, { kind: "chain", part: 0 });
      expect(chain.filter((_, index) => !links[index])).toEqual([]);
      expect((await verdictAfter(prepared, incident, solutionOf(incident))).details).toBe("");
      for (const { text, moves } of [{ text: "no repair", moves: [] }, ...wrongWays])
        expect((await verdictAfter(await prepare(incident), incident, moves)).label, text).not.toBe("");
    });

    it("accepts each right answer, and refuses each innocent line", soakUnless(SAMPLE.has(id)), async () => {
      const incident = withChanges(id);
      const { start } = await prepare(incident);
      const { right, wrong } = ANSWERS[id] ?? expect.unreachable("it lists no answers");
      const counts = (answer: string): boolean => {
        const [object = "", ...words] = answer.split(" ");
        return scoreNamedCause({ object, field: words.join(" ") }, incident, start).field;
      };
      expect([...right, ...wrong].filter(counts)).toEqual(right);
    });
  });

for (const [title, [id, label, ...lines]] of Object.entries(CHEATS))
  it(`rejects ${title} for ${id}`, soakUnless(SAMPLE.has(title)), async () => {
    const incident = variantOf(id);
    const verdict = await verdictAfter(await prepare(incident), incident, typed(...lines));
    expect(verdict.label, verdict.details).toContain(label);
  });

for (const [label, line] of Object.entries(WEAKENINGS))
  it(`rejects a right repair that breaks the rule "${label}"`, soakUnless(SAMPLE.has(label)), async () => {
    const incident = withChanges("root-image");
    const verdict = await verdictAfter(await prepare(incident), incident, [
      ...solutionOf(incident),
      ...typed(line),
    ]);
    expect(verdict.label, verdict.details).toContain(label);
  });

for (const [title, [id, ...lines]] of Object.entries(HONEST))
  it(`accepts ${title} for ${id}`, soakUnless(SAMPLE.has(title)), async () => {
    const incident = withChanges(id);
    expect((await verdictAfter(await prepare(incident), incident, typed(...lines))).details).toBe("");
  });
