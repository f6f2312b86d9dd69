import { describe, expect, test } from "vitest";
import { readYaml } from "../../../kubernetes/api/text/yaml";
import type { ApiObject } from "../../../kubernetes/api/types";
import { findKind } from "../../../kubernetes/api/registry";
import { SECOND } from "../../../machine/kernel/time";
import { at } from "../../../shared/data/record";
import { ClusterHarness, sharedCluster } from "../../../testing/harness/cluster-harness";
import { PageTerminal } from "../../../testing/harness/page-terminal";
import { fc } from "../../../testing/harness/property";
import { updateArchive } from "../../../scene/inspection/archive";
import { storedAt } from "../../../scene/objects/stored";
import { authoredAt } from "../../../scene/manifests/authored/authored-at";
import { authoredFile } from "../../../scene/manifests/authored/authored-file";
import { manifestText } from "../../../scene/manifests/authored/manifest-text";

const WRITTEN = {
  "customresourcedefinitions/shirts.example.com": `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: shirts.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Shirt, plural: shirts}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: {type: object, properties: {color: {type: string}, size: {type: string, default: M}}}
`,
  "statefulsets/default/db": `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 1
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
        - name: db
          image: nginx:1.27
          ports:
            - containerPort: 80
              protocol: TCP
          env:
            - name: DEBUG
              value: "yes"
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: cache
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
`,
  "configmaps/shop/page": `apiVersion: v1
kind: ConfigMap
metadata:
  name: page
  namespace: shop
data:
  index.html: |
    <h1>Grüße</h1>
    ---
`,
  "secrets/default/login":
    "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {password: s3cret}\n",
  "services/default/fixed": `apiVersion: v1
kind: Service
metadata: {name: fixed}
spec: {type: NodePort, clusterIP: 10.96.0.77, ports: [{port: 80, nodePort: 30080}]}
`,
  "pods/default/tolerant": `apiVersion: v1
kind: Pod
metadata: {name: tolerant}
spec:
  nodeName: worker-1
  tolerations: [{key: gpu, operator: Exists}]
  containers: [{name: a, image: nginx, env: [{name: A, value: "1"}, {name: A, value: "2"}]}]
`,
  "networkpolicies/shop/deny": `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny, namespace: shop}
spec: {podSelector: {}, policyTypes: [Ingress]}
`,
};

const piped = (command: string, text: string): string => `${command} -f - <<'EOF'\n${text}EOF`;

/** In an order in which a fresh cluster accepts them. An empty line means that an earlier one made the object. */
const MADE: Readonly<Record<string, string>> = {
  "namespaces/shop": "kubectl create namespace shop",
  ...Object.fromEntries(Object.entries(WRITTEN).map(([id, text]) => [id, piped("kubectl apply", text)])),
  "deployments/default/web": "kubectl rollout restart deploy/web",
  "serviceaccounts/default/robot": "kubectl create serviceaccount robot",
  "deployments/default/api":
    "kubectl create deployment api --image=nginx --port=80 && kubectl scale deploy/api --replicas=2 && " +
    "kubectl set image deploy/api nginx=nginx:1.27 && kubectl set serviceaccount deploy/api robot",
  "services/default/api": "kubectl expose deploy/api --type=NodePort",
  "services/default/headless": "kubectl create service clusterip headless --clusterip=None",
  "horizontalpodautoscalers/default/api": "kubectl autoscale deploy/api --min=2 --max=4",
  "pods/default/solo": "kubectl run solo --image=nginx:1.27",
  "jobs/default/once": "kubectl create job once --image=busybox -- echo hi",
  "cronjobs/default/daily": "kubectl create cronjob daily --image=busybox --schedule='0 3 * * *' -- date",
  "secrets/default/token": "kubectl create secret generic token --from-literal=a=b",
  "ingresses/default/api": "kubectl create ingress api --rule='api.test/*=api:80'",
  "roles/default/pods:read": "kubectl create role pods:read --verb=get --resource=pods",
  "rolebindings/default/read": "kubectl create rolebinding read --role=pods:read --user=ada",
  "poddisruptionbudgets/default/api": "kubectl create pdb api --selector=app=api --min-available=1",
  "resourcequotas/shop/small": "kubectl create quota small -n shop --hard=pods=5",
  "persistentvolumeclaims/default/data-db-0": "",
  "shirts.example.com/default/blue": piped(
    "kubectl create",
    "apiVersion: example.com/v1\nkind: Shirt\nmetadata: {name: blue}\nspec: {color: blue}\n",
  ),
  "deployments/default/chart": "helm create chart && helm install chart ./chart",
  "services/default/chart": "",
};

function run({ cluster }: ClusterHarness, line: string): void {
  const typed = new PageTerminal(cluster, "1").type(line);
  typed.until(() => typed.code !== undefined, 120);
  expect(typed.code, `${line}\n${typed.screen}`).toBe(0);
}

const shared = sharedCluster({});
let isFilled = false;

function filled(): ClusterHarness {
  const world = shared();
  if (isFilled) return world;
  isFilled = true;
  for (const line of Object.values(MADE)) if (line !== "") run(world, line);
  world.run(30 * SECOND);
  return world;
}

const textOf = (subject: string): string =>
  authoredAt(filled().cluster, `object:${subject}`)?.file.text ?? "";
const objectIn = ({ cluster }: ClusterHarness, subject: string): ApiObject | undefined =>
  storedAt(cluster)?.get(subject);

function parsed(text: string): unknown {
  const read = readYaml(text);
  return read.ok ? read.value : read.error;
}

const contentOf = (world: ClusterHarness, subject: string): object => ({
  ...objectIn(world, subject),
  metadata: undefined,
  status: undefined,
});

/** Masks the values that each cluster generates. */
const comparable = (content: object): unknown =>
  JSON.parse(JSON.stringify(content).replace(/kube-api-access-\w+/g, "token"), (key, value: unknown) =>
    /^(?:clusterIPs?|nodePort|nodeName|volumeName)$|controller-uid$/.test(key) ? "generated" : value,
  );

describe("an object as its author would write it", () => {
  test("has the current state, and no status, defaults or generated fields", () => {
    expect(authoredAt(filled().cluster, "workload:Deployment/default/api")?.file).toEqual({
      name: "api-deployment.yaml",
      text: `apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
  labels:
    app: api
spec:
  replicas: 2
  selector:
    matchLabels:
      app: api
  template:
    metadata:
      labels:
        app: api
    spec:
      serviceAccountName: robot
      containers:
        - name: nginx
          image: nginx:1.27
          imagePullPolicy: Always
          ports:
            - containerPort: 80
`,
    });
    const specOf = (subject: string): unknown => at(parsed(textOf(subject)), "spec");
    expect(specOf("pods/default/solo")).toEqual({ containers: [{ name: "solo", image: "nginx:1.27" }] });
    expect(specOf("shirts.example.com/default/blue")).toEqual({ color: "blue" });
    expect(specOf("services/default/api")).toEqual({
      type: "NodePort",
      selector: { app: "api" },
      ports: [{ port: 80 }],
    });
    expect(Object.keys(MADE).map(textOf).join("")).not.toMatch(
      /status:|uid|Fields|finalizers|volumeName|annotations:|job-name|completions|Policy: File|api-access/,
    );
  });

  test("comes back as it was written", () => {
    for (const [subject, text] of Object.entries(WRITTEN))
      expect.soft(parsed(textOf(subject)), subject).toEqual(parsed(text));
    for (const subject of ["statefulsets/default/db", "configmaps/shop/page"] as const)
      expect(textOf(subject)).toBe(WRITTEN[subject]);
  });

  test("needs no managed fields, which a twin's objects lack", () => {
    for (const subject of ["pods/default/solo", "services/default/api", "jobs/default/once"]) {
      const object = objectIn(filled(), subject)!;
      const { managedFields: _, ...metadata } = object.metadata;
      const { text } = authoredFile({ ...object, metadata }, findKind(object.apiVersion, object.kind)!);
      expect(text).toBe(textOf(subject));
    }
  });

  test("is the top controller for a pod or a ReplicaSet", () => {
    const { cluster } = filled();
    const owned = [...(storedAt(cluster) ?? [])].filter(([id]) =>
      /^(?:pods|replicasets)\/default\/api-/.test(id),
    );
    const marks = owned.map(([id, { kind, metadata }]) =>
      kind === "Pod" ? `pod:${metadata.uid}` : `object:${id}`,
    );
    expect(new Set(marks.map((mark) => authoredAt(cluster, mark)?.file.name))).toEqual(
      new Set(["api-deployment.yaml"]),
    );
    expect(authoredAt(cluster, "object:roles/default/pods:read")?.file.name).toBe("pods-read-role.yaml");
    expect(authoredAt(cluster, "pod:gone")).toBeNull();
  });

  test("gives a fresh cluster the same objects", () => {
    const fresh = new ClusterHarness({ seed: 77 });
    for (const subject of Object.keys(MADE)) run(fresh, piped("kubectl apply", textOf(subject)));
    fresh.run(30 * SECOND);
    for (const subject of Object.keys(MADE).filter((id) => id !== "deployments/default/web"))
      expect
        .soft(comparable(contentOf(fresh, subject)), subject)
        .toEqual(comparable(contentOf(filled(), subject)));
  });

  test("changes nothing in the cluster that it came from", () => {
    const world = filled();
    for (const subject of Object.keys(MADE)) {
      const [before, text] = [contentOf(world, subject), textOf(subject)];
      run(world, piped("kubectl apply", text));
      expect.soft(contentOf(world, subject), subject).toEqual(before);
      expect.soft(textOf(subject), subject).toBe(text);
    }
  });

  test("has the state of the displayed time", () => {
    const world = filled();
    const subjects = Object.keys(MADE);
    const [then, texts] = [world.now, subjects.map(textOf)];
    updateArchive(world.cluster);
    world.run(SECOND);
    run(world, "kubectl scale deploy/chart --replicas=4 && kubectl delete shirt blue");
    world.run(5 * SECOND);
    expect(textOf("deployments/default/chart")).toContain("replicas: 4");
    expect(subjects.map((id) => authoredAt(world.cluster, `object:${id}`, then)?.file.text)).toEqual(texts);
  });
});

test("kubectl reads any text back unchanged", async () => {
  const pieces = [
    "\n",
    " ",
    "\t",
    "\r",
    "a",
    "y",
    "0",
    "1",
    "_",
    ":",
    "#",
    "-",
    "<<",
    "'",
    '"',
    "ü",
    "\u2028",
  ];
  const text = fc.array(fc.constantFrom(...pieces), { maxLength: 6 }).map((parts) => parts.join(""));
  await fc.assert(
    fc.property(text, text, (key, value) => {
      const object = { data: { [key.replace(/\s/g, "")]: value }, args: [value] };
      expect(parsed(manifestText(object, undefined))).toEqual(object);
    }),
    { numRuns: 500 },
  );
});
