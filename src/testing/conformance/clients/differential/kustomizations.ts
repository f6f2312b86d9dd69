/** Valid and invalid kustomization fixtures, as files by directory. */
type Files = Readonly<Record<string, string>>;

const deployment = (name: string, more = ""): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
  labels:
    app: ${name}
spec:
  replicas: 2
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      serviceAccountName: robot
      containers:
      - name: main
        image: nginx:1.25
        env:
        - name: COLOUR
          valueFrom:
            configMapKeyRef:
              name: settings
              key: colour
      volumes:
      - name: keys
        secret:
          secretName: keys
${more}`;
const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
  - port: 80
`;
const RBAC = `apiVersion: v1
kind: ServiceAccount
metadata:
  name: robot
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: reader
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: readers
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: reader
subjects:
- kind: ServiceAccount
  name: robot
- kind: ServiceAccount
  name: default
  namespace: default
`;
const OTHERS = `apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: nightly
spec:
  schedule: "0 3 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: c
            image: busybox
            envFrom:
            - secretRef:
                name: keys
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: web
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
        image: registry.example/db@sha256:0123456789012345678901234567890123456789012345678901234567890123
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: front
spec:
  tls:
  - secretName: keys
  rules:
  - http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: web
            port:
              number: 80
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: web
  maxReplicas: 5
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: closed
spec:
  podSelector:
    matchLabels:
      app: db
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: web
`;
const GENERATED = `configMapGenerator:
- name: settings
  literals:
  - colour=blue
  - 'quoted="a b"'
  envs:
  - more.env
secretGenerator:
- name: keys
  files:
  - key.txt
  - other=key.txt
`;

/** The base shared by the overlays. */
export const BASE: Files = {
  "base/kustomization.yaml": `resources:\n- web.yaml\n- service.yaml\n- rights.yaml\n- others.yaml\n${GENERATED}`,
  "base/web.yaml": deployment("web"),
  "base/service.yaml": SERVICE,
  "base/rights.yaml": RBAC,
  "base/others.yaml": OTHERS,
  "base/more.env": "# said\nSIZE=large\nEMPTY=\n",
  "base/key.txt": "top <secret> & more\n",
  "part/kustomization.yaml":
    "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n" +
    "nameSuffix: -part\npatches:\n- target:\n    kind: Deployment\n" +
    "  patch: |-\n    - op: add\n      path: /metadata/annotations\n" +
    "      value: {part: 'yes'}\n",
};

/** Fixtures by directory name. Each has a `kustomization.yaml`, and optionally other files. */
export const KUSTOMIZATIONS: Readonly<Record<string, string | Files>> = {
  names: "resources: [../base]\nnamePrefix: dev-\nnameSuffix: -v2\n",
  namespace: "resources: [../base]\nnamespace: test\n",
  common: "resources: [../base]\ncommonLabels: {team: a}\ncommonAnnotations: {note: hi}\n",
  labels: "resources: [../base]\nlabels:\n- pairs: {team: a}\n",
  templates: "resources: [../base]\nlabels:\n- pairs: {team: a}\n  includeTemplates: true\n",
  selectors: "resources: [../base]\nlabels:\n- pairs: {team: a}\n  includeSelectors: true\n",
  images:
    "resources: [../base]\nimages:\n- name: nginx\n  newTag: '1.27'\n" +
    "- name: busybox\n  newName: alpine\n- name: registry.example/db\n" +
    "  newTag: v2\n",
  replicas: "resources: [../base]\nreplicas:\n- name: web\n  count: 4\n",
  merged:
    "resources: [../base]\nconfigMapGenerator:\n- name: settings\n  behavior: merge\n  literals: [colour=red]\n",
  patched: {
    "kustomization.yaml":
      "resources: [../base]\npatches:\n- path: web.yaml\n- target: {kind: StatefulSet, name: db}\n" +
      "  patch: |-\n    - op: replace\n      path: /spec/serviceName\n" +
      "      value: other\n",
    "web.yaml":
      "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n" +
      "spec:\n  replicas: 9\n  template:\n    spec:\n      containers:\n" +
      "      - name: sidecar\n        image: busybox\n      - name: main\n" +
      "        env:\n        - name: COLOUR\n          $patch: delete\n",
  },
  old: {
    "kustomization.yaml":
      "bases: [../base]\npatchesStrategicMerge: [less.yaml]\npatchesJson6902:\n" +
      "- target: {group: apps, version: v1, kind: Deployment, name: web}\n" +
      "  path: json.yaml\n",
    "less.yaml": "apiVersion: v1\nkind: Service\nmetadata:\n  name: web\n$patch: delete\n",
    "json.yaml": "- op: remove\n  path: /spec/replicas\n",
  },
  component: "resources: [../base]\ncomponents: [../part]\n",
  replaced:
    "resources: [../base]\nnamePrefix: a-\nreplacements:\n- source: {kind: Service, name: web, " +
    "fieldPath: metadata.name}\n  targets:\n  - select: {kind: Deployment}\n" +
    "    fieldPaths: ['spec.template.spec.containers.[name=main].image']\n",
  literals: "secretGenerator:\n- name: example-secret-2\n  literals: [username=admin, password=secret]\n",
  fifo: "resources: [../base]\nsortOptions:\n  order: fifo\n",
  empty: "",
  unknown: "resource: [a.yaml]\n",
  "no-file": "resources: [a.yaml]\n",
  "no-base": "resources: [../nothing]\n",
  outside: "resources: [../base/web.yaml]\n",
  itself: "resources: [../itself]\n",
  twice: "resources: [../base, ../base]\n",
  "no-target": { "kustomization.yaml": "patches:\n- path: a.yaml\n", "a.yaml": deployment("other") },
  "no-replicas": "resources: [../base]\nreplicas:\n- name: nobody\n  count: 4\n",
  "no-source": "configMapGenerator:\n- name: a\n  files: [b.txt, c.txt]\n",
  "no-env": "configMapGenerator:\n- name: a\n  envs: [b.env]\n",
  "no-patch": "resources: [../base]\npatches:\n- path: nowhere.yaml\n",
  "no-match": "resources: [../base]\npatches:\n- target: {kind: Job}\n  path: ../base/web.yaml\n",
  "broken-base": "resources: [../unknown]\n",
  "no-literal": "configMapGenerator:\n- name: a\n  literals: [b]\n",
  "no-kind": { "kustomization.yaml": "resources: [a.yaml]\n", "a.yaml": "a: b\n" },
  "no-yaml": { "kustomization.yaml": "resources: [a.yaml]\n", "a.yaml": "a: b: c\n" },
};
