import { describe, expect, it, vi } from "vitest";
import { noteTexts } from "../../app/i18n/submission-problems";
import { runTest } from "../../app/labs/run-test";
import { TestCluster } from "../../app/labs/test-cluster";
import { requestOf, testSubmission } from "../../app/labs/test-submission";
import { executeMoves, SECOND } from "../../app/lessons/judge/run-moves";
import { sandboxCheck } from "../../cluster/custom-controller/lazy-quickjs";
import { readSession } from "../../cluster/history/read-session";
import { historyOf } from "../../cluster/history/saved-session";
import { Cluster } from "../../engine/lazy/whole";
import { SOURCE_FOLDER } from "../../shared/contracts/controller";
import type { ManifestFile } from "../../shared/contracts/manifests";
import { messageOf } from "./lab-suite";
import {
  ADMIN_RIGHTS,
  adminJob,
  configMap,
  denyingPolicy,
  IDLE,
  kubectl,
  labelingPolicy,
  labWith,
  object,
  pod,
  script,
  webhook,
  workload,
  yaml,
} from "./submission-fixtures";

type Files = string | readonly ManifestFile[];
type Cases = Readonly<Record<string, readonly [files: Files, message: string | RegExp, test?: string]>>;

const RUNS = "- web runs `web.ready is 1`";
const valueIs = (value: string): string =>
  `- It has the value \`kubectl get configmap mine -o jsonpath={.data.value} is ${value}\``;
const files = (byName: Readonly<Record<string, string>>): readonly ManifestFile[] =>
  Object.entries(byName).map(([name, text]) => ({ name, text }));
const MINE = yaml(configMap("mine"));
const PASSES = /^$/;

function itGives(cases: Cases): void {
  for (const [name, [submission, message, test = RUNS]] of Object.entries(cases))
    it(`decides on ${name}`, async () => {
      expect(await messageOf(labWith(test), "task", submission)).toMatch(message);
    });
}

describe("files", () => {
  const definition = object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "hats.example.com", {
    spec: {
      group: "example.com",
      scope: "Namespaced",
      names: { kind: "Hat", plural: "hats" },
      versions: [
        { name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } },
      ],
    },
  });
  const backwards = files({
    "a.yaml": yaml(
      pod("new/a", IDLE, { serviceAccountName: "runner", priorityClassName: "high" }),
      pod("new/b"),
    ),
    "b/c.yml": `\uFEFF${yaml(object("example.com/v1", "Hat", "new/red")).replaceAll("\n", "\r\n")}`,
    "templates/d.json": `\uFEFF${JSON.stringify({
      apiVersion: "v1",
      kind: "List",
      items: [
        object("v1", "ResourceQuota", "new/quota", { spec: { hard: { "limits.cpu": "1" } } }),
        object("v1", "LimitRange", "new/limits", {
          spec: { limits: [{ type: "Container", default: { cpu: "50m" } }] },
        }),
        object("v1", "ServiceAccount", "new/runner"),
      ],
    })}`,
    "z.yaml": yaml(
      object("scheduling.k8s.io/v1", "PriorityClass", "high", { value: 10 }),
      definition,
      object("v1", "Namespace", "new"),
    ),
    "notes.txt": "not: [yaml",
  });
  const hostile = [
    "../../.kube/config.yaml",
    "/etc/x.yaml",
    "$(reboot) '.yaml",
    "-f.yaml",
    "a.yaml",
    "a.yaml",
  ];
  const aliases = `a: &a ${"x".repeat(100_000)}\nb: [${"*a,".repeat(90)}]\n`;
  const bomb = Array.from(
    { length: 12 },
    (_, i) => `k${i}: &k${i} [${(i ? `*k${i - 1},` : "x,").repeat(9)}]`,
  );

  itGives({
    "definitions after their users, in any form": [
      backwards,
      PASSES,
      "- Limited `kubectl get pod b -n new -o jsonpath={..limits.cpu} has 50m`\n$ kubectl get hat red -n new",
    ],
    "hostile and repeated names": [
      hostile.map((name, i) => ({ name, text: yaml(configMap(`c${i}`)) })),
      PASSES,
      `$\tkubectl get configmap c0 c1 c2 c3 c4 c5\n${RUNS}`,
    ],
    "no file": [[], "The files contain no object yet."],
    "only comments": ["# Write here.\n---\n", "The files contain no object yet."],
    "a file that kubectl skips": [
      files({ "README.md": "Hello", "a.yaml": "# Empty", "web.txt": MINE }),
      "kubectl skips web.txt",
    ],
    "a kustomization": [
      files({ "a.yaml": MINE, "kustomization.yaml": "resources: [../../etc]" }),
      "kustomization.yaml is input for Kustomize",
    ],
    "a chart": [
      files({ "Chart.yaml": "name: a", "templates/a.yaml": MINE }),
      "Chart.yaml is part of a Helm chart",
    ],
    "a long text under many aliases": [aliases, "mine.yaml is too large once it is read"],
    "a kustomization that changes objects": [
      files({ "a.yaml": MINE, "kustomization.yaml": "resources: [a.yaml]\nnamespace: shop" }),
      "kustomization.yaml is input for Kustomize",
    ],
    "an object without its kind": [
      files({ "a.yaml": MINE, "b.yaml": "metadata: { name: b }" }),
      /^b\.yaml, line 1/,
    ],
    "rich text": ["{\\rtf1\\ansi\n{\\fonttbl}\nkind: Pod\\\n}", "Rich Text Format"],
    "a value that the test lacks": [
      MINE,
      /^The test needs a ready pod of mine/,
      `let a be mine.address\n${RUNS}`,
    ],
    "nested aliases": [bomb.join("\n"), /^mine\.yaml, line \d+: /],
    "a template": [MINE.replace('"1"', "{{ .Values.a }}"), "mine.yaml is part of a Helm chart"],
    "an empty list": ["apiVersion: v1\nkind: List\nitems: []", "The files contain no object yet."],
    "one file without an extension": [files({ mine: MINE }), PASSES, valueIs("1")],
    "an object that is defined twice": [
      files({ "b.yaml": yaml(configMap("mine", "2")), "a.yaml": MINE }),
      PASSES,
      valueIs("2"),
    ],
    "a name with control characters": [
      files({ "a\u001B[2J\nb.yaml": "kind: [" }),
      /^a \[2J b\.yaml, line 1: /,
    ],
  });
});

it("passes with harmless extras, and names each", async () => {
  const lab = labWith(
    `${valueIs("2")}\n- Unlabeled \`kubectl get service -l a=b -o name does not print web\``,
  );
  const extras = files({
    "a.yaml": MINE,
    "a_old.yaml": yaml(configMap("mine", "2"), configMap("quoted", "“x”")),
    "b.yaml": yaml(
      { apiVersion: "v1", kind: "Service", metadata: { name: "web", labels: { a: "b" } } },
      { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop", annotations: { by: "me" } } },
    ),
    "c.yaml.txt": MINE,
    "chart/Chart.yaml": "name: a",
    "compose.yml": "services: { web: { image: nginx } }",
    "kind.yaml": "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4",
    "kustomization.yaml": "resources: [a.yaml]",
    "playbook.yml": "- hosts: all\n  tasks: [{ k8s_info: { kind: Pod } }]",
    "tsconfig.json": "{ // comment",
  });
  const results = await testSubmission(lab, extras, { execute: runTest });
  expect(results).toMatchObject([{ passed: true }]);
  expect(noteTexts(results)).toEqual(
    [
      "skips c.yaml.txt.",
      "skips kustomization.yaml.",
      "skips chart/Chart.yaml.",
      "skips compose.yml, kind.yaml, playbook.yml, tsconfig.json.",
      "a_old.yaml, line 13: YAML takes typographic quotes",
      "a.yaml, line 4: ConfigMap mine is defined again in a_old.yaml, line 4.",
      "does not add metadata.labels.a.",
      "does not add metadata.annotations.by.",
    ].map((text) => expect.stringContaining(text)),
  );
});

describe("rejections", () => {
  const restricted = { name: "safe", labels: { "pod-security.kubernetes.io/enforce": "restricted" } };
  itGives({
    "a missing separator, before the errors that follow from it": [
      `${MINE}${yaml(pod("a"))}`,
      /^mine\.yaml, line 7: A second object begins here/,
    ],
    "an unknown field, before a broken rule above it": [
      MINE.replace("mine", "Mine").replace("\ndata", "\ndate"),
      /^mine\.yaml, line 5: .*Did you mean data/,
    ],
    "a misspelled field": [
      files({ "a.yaml": MINE, "b.yaml": MINE.replace("\ndata", "\ndate") }),
      /^b\.yaml, line 5: /,
    ],
    "a missing namespace": [
      yaml(configMap("mine"), configMap("nowhere/other")),
      /^mine\.yaml, line 12: .*Namespace nowhere/,
    ],
    "a pod that admission forbids": [
      yaml({ apiVersion: "v1", kind: "Namespace", metadata: restricted }, pod("safe/a")),
      /^mine\.yaml, line 9: .*violates PodSecurity/,
    ],
    "an object that its own policy denies": [
      yaml(pod("a"), ...denyingPolicy("pods")),
      /^mine\.yaml, line 2: .*denied request/,
    ],
    "a warning": [`${MINE}  value: "2"\n`, PASSES, valueIs("2")],
  });
});

describe("provided objects", () => {
  const web = (container: object, replicas = 1): string =>
    yaml(workload("Deployment", "web", replicas, { name: "nginx", image: "nginx:1.27", ...container }));
  const namespace = (name: string, labels: object): object => ({
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name, labels },
  });
  const secret = (password: string): object => object("v1", "Secret", "login", { stringData: { password } });
  const probe = { exec: { command: ["kubectl", "delete", "secret", "login"] }, initialDelaySeconds: 2 };

  itGives({
    "a change": [
      web({}, 2),
      /^mine\.yaml, line 6: This changes spec\.replicas of Deployment web, which is provided/,
    ],
    "repetitions with fewer fields, and labels for namespaces": [
      `${web({ resources: { requests: { cpu: 0.1 } } })}---\n` +
        yaml(
          secret("first-secret"),
          namespace("shop", { zone: "b" }),
          namespace("kube-system", { name: "dns" }),
        ),
      PASSES,
      [
        "- Labels `kubectl get namespace -l team=a,zone=b -o name is namespace/shop`",
        "- System labels `kubectl get namespace -l name=dns -o name is namespace/kube-system`",
        "- Ports `kubectl get deployment -l tier=front -o jsonpath={..containerPort} is 80`",
      ].join("\n"),
    ],
    "an object in a system namespace": [
      yaml(configMap("kube-public/mine")),
      /^mine\.yaml, line 5: This writes ConfigMap kube-public\/mine/,
    ],
    "a Job that poses as the administrator": [
      adminJob("kubectl scale deployment web --replicas=2 --as=kubernetes-admin --as-group=system:masters"),
      /^mine\.yaml, line 2: Pod edit-\w+ changes spec\.replicas of Deployment web/,
    ],
    "a policy that changes a provided pod's replacement": [
      yaml(...labelingPolicy("pods")),
      /MutatingAdmissionPolicyBinding mark changes metadata\.labels\.marked of Pod web-/,
      `delete a pod of web\nwait 5 s\n${RUNS}`,
    ],
    "a webhook that blocks the API": [yaml(webhook("*")), /^mine\.yaml, line 2: \w+ hook blocks the API/],
    "changes by the test, by controllers, and of its own objects": [
      `${adminJob("kubectl create configmap mine --from-literal=value=3")}---\n` +
        yaml(...labelingPolicy("configmaps")),
      PASSES,
      [
        "$ kubectl scale deployment web --replicas=2 --as=system:serviceaccount:default:default",
        "delete a pod of web",
        "- Scaled `within 30 s web.ready is 2`",
        valueIs("3"),
      ].join("\n"),
    ],
    "a policy that blocks the API": [yaml(...denyingPolicy("*")), "Binding deny blocks the API"],
    "a webhook for other objects": [yaml(webhook("ingresses")), PASSES],
    "a changed Secret, without its value": [
      yaml(secret("second-secret")),
      /^(?!.*-secret).*This changes data\.password of Secret login/,
    ],
    "another selector": [web({}).replaceAll("app: web", "app: x"), /This changes spec\..* of Deployment web/],
    "a namespace's own label": [
      yaml(namespace("shop", { team: "b" })),
      "metadata.labels.team of Namespace shop",
    ],
    "a Node": [
      yaml(object("v1", "Node", "worker-1", { spec: { unschedulable: true } })),
      "spec.unschedulable of Node worker-1",
    ],
    "a built-in role": [
      yaml(object("rbac.authorization.k8s.io/v1", "ClusterRole", "system:discovery", { rules: [] })),
      "rules of ClusterRole system:discovery",
    ],
    "a Job that deletes a pod": [adminJob("kubectl delete pod -l app=web"), /Pod edit-\w+ deletes Pod web-/],
    "a Job that writes to kube-system": [
      adminJob("kubectl create configmap x -n kube-system"),
      /Pod edit-\w+ writes ConfigMap kube-system\/x/,
    ],
    "a Job whose pod changes a Node": [
      adminJob("kubectl run next --image=alpine/kubectl:1.34.1 -- cordon worker-2"),
      /^mine\.yaml, line 2: Pod next changes spec\.unschedulable of Node worker-2/,
    ],
    "a probe that deletes": [
      yaml(pod("a", { ...kubectl("sleep infinity"), readinessProbe: probe }), ADMIN_RIGHTS),
      "Pod a deletes Secret login",
    ],
    "a ReplicaSet that adopts a provided pod": [
      yaml(workload("ReplicaSet", "client", 0)).replaceAll("app:", "run:"),
      "ReplicaSet client changes metadata.ownerReferences of Pod client",
    ],
  });

  it("accepts them as kubectl prints them in another cluster", async () => {
    const lab = labWith(RUNS);
    const cluster = new Cluster({ ...lab.cluster, seed: 7 });
    cluster.boot();
    const session = new TestCluster(cluster);
    await executeMoves(lab.setup, {}, session);
    session.advance(30 * SECOND);
    const { printed } = session.runLine(
      "kubectl get -o yaml deployment/web service/web secret/login pod/client namespace/shop " +
        "serviceaccount/default clusterrole/view storageclass/standard",
    );
    expect(printed).toContain("clusterIP");
    expect(await messageOf(lab, "task", printed)).toBe("");
    expect(await messageOf(lab, "task", printed.replace("replicas: 1", "replicas: 3"))).toContain(
      "spec.replicas",
    );
  });
});

describe("programs", () => {
  const image = (name: string, fields: object = {}): string =>
    yaml(workload("Deployment", "mine", 1, { name: "main", image: name, ...fields }));
  const code = 'export const watch = { for: "Pod" }; export function reconcile() {}';
  const controller = pod(
    "a",
    {
      name: "main",
      image: "kubarium/controller",
      volumeMounts: [{ name: "code", mountPath: SOURCE_FOLDER }],
    },
    { volumes: [{ name: "code", configMap: { name: "code" } }] },
  );

  it("ends at a controller before the worker would ask for consent", async () => {
    const check = vi.fn();
    sandboxCheck.provide(check);
    const manifests = yaml(
      controller,
      object("v1", "ConfigMap", "code", { data: { "controller.js": code } }),
    );
    expect(await messageOf(labWith(RUNS), "task", manifests)).toMatch(
      /^mine\.yaml, line 8: A test runs no controller code/,
    );
    expect(check).not.toHaveBeenCalled();
  });

  itGives({
    "an image without a model": [
      image("caddy:2"),
      /^This task cannot be tested\. mine\.yaml, line 17: The image caddy:2 is not available/,
      "- Mine runs `mine.ready is 1`",
    ],
    "a misspelled image": [image("ngnix:1.27"), /^Expected: Mine runs/, "- Mine runs `mine.ready is 1`"],
    "a shell in an image without a model": [
      yaml(pod("a", { ...script("sleep 999"), image: "ghcr.io/acme/shop:1" })),
      "The image ghcr.io/acme/shop:1 is not available",
      "- It runs `pod a.believed is yes`",
    ],
    "a program without a model": [
      image("node:22", { command: ["npx", "serve"] }),
      /line 18: The program that this container runs in node:22 is not available/,
      "- Mine runs `mine.ready is 1`",
    ],
    "an image without a model that the test does not observe": [image("caddy:2"), PASSES],
    "a toolbox": [image("nicolaka/netshoot", { command: ["sleep", "infinity"] }), PASSES],
    "a controller that is assembled at run time": [
      adminJob("name=kubarium/contr; kubectl run next --image=${name}oller"),
      "A test runs no controller code",
    ],
  });
});

it("lets the setup settle before the files are applied", async () => {
  expect(await messageOf(labWith(`${RUNS}\napply files\n${valueIs("1")}`), "task", MINE)).toBe("");
});

it("returns a failure's session that replays with the options of the page", async () => {
  const lab = labWith(`delete a pod of web\nwait 20 s\n$ true\n${valueIs("2")}`);
  const request = requestOf(lab, { task: "task", test: 0, names: {} }, files({ "a.yaml": adminJob("true") }));
  const { session = "" } = await runTest(request);
  const read = readSession(session);
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  const cluster = Cluster.replay(historyOf(read.value), undefined, {
    rounds: true,
    onFault: () => undefined,
  });
  expect(cluster.history.checkpoints.length).toBeGreaterThan(2);
  expect(cluster.differsFrom).toBeUndefined();
});
