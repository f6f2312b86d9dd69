/** The Tigera operator, which installs Calico. */
import { formatTime } from "../kit/api";
import type { RestClient } from "../kit/client";
import { define, definitionOf } from "../kit/custom-kinds";
import type { Task } from "../kit/kernel";
import { getObject, orRetry, patchStatus } from "../kit/objects";
import {
  textAt,
  type Custom,
  type DesiredContainer,
  type DesiredState,
  type Workload,
} from "../kit/operands";
import { kindIn, operatorOf, type ManagedKind } from "../kit/operator";
import { CNI_FOLDER, type Call } from "../kit/runtime";
import { at } from "../kit/shared";
import { hasSubset } from "../kit/subset";
import { CALICO } from "./policies";

const HOME = "calico-system";
const RBAC = "rbac.authorization.k8s.io";
const STATUSES = definitionOf("operator.tigera.io/v1", "TigeraStatus", "tigerastatuses");
const CONDITIONS = ["Available", "Progressing", "Degraded"];

const VERSION = "v3.31.2";
const image = (name: string): string => `quay.io/calico/${name}:${VERSION}`;

const workload = (
  kind: Workload["kind"],
  name: string,
  replicas: number,
  ...containers: readonly DesiredContainer[]
): Workload => ({
  kind,
  name,
  replicas,
  labels: { "k8s-app": name, "app.kubernetes.io/name": name },
  containers,
});

/** RBAC objects for calico-node. */
const RIGHTS: DesiredState["others"] = [
  ["v1", "ServiceAccount", "calico-node", {}],
  [
    `${RBAC}/v1`,
    "ClusterRole",
    "calico-node",
    {
      rules: [
        { apiGroups: [""], resources: ["pods", "nodes", "namespaces"], verbs: ["get", "list", "watch"] },
        { apiGroups: ["projectcalico.org"], resources: ["*"], verbs: ["get", "list", "watch"] },
      ],
    },
  ],
  [
    `${RBAC}/v1`,
    "ClusterRoleBinding",
    "calico-node",
    {
      roleRef: { apiGroup: RBAC, kind: "ClusterRole", name: "calico-node" },
      subjects: [{ kind: "ServiceAccount", name: "calico-node", namespace: HOME }],
    },
  ],
];

const NETWORK = { name: "k8s-pod-network", cniVersion: "0.3.1", plugins: [{ type: "calico" }] };

/** An init container writes the CNI configuration on each node. */
const INSTALLER = {
  volumes: [{ name: "cni-net-dir", hostPath: { path: CNI_FOLDER } }],
  initContainers: [
    {
      name: "install-cni",
      image: image("cni"),
      command: ["sh", "-c", `echo '${JSON.stringify(NETWORK)}' > /host${CNI_FOLDER}10-calico.conflist`],
      volumeMounts: [{ name: "cni-net-dir", mountPath: `/host${CNI_FOLDER}` }],
    },
  ],
};

const installed = (kind: string, workloads: readonly Workload[], more: DesiredState = {}): ManagedKind => ({
  image: "quay.io/tigera/operator",
  kind: `operator.tigera.io/v1 ${kind} cluster`,
  desired: () => ({ home: HOME, workloads, ...more }),
  status: (custom) => ({ computed: {}, variant: textAt(custom.spec, "variant", "Calico") }),
});

export const CALICO_OPERATORS: readonly ManagedKind[] = [
  installed(
    "Installation installations",
    [
      {
        ...workload("DaemonSet", "calico-node", 1, ["calico-node", image("node")]),
        account: "calico-node",
        more: INSTALLER,
      },
      workload("Deployment", "calico-typha", 1, ["calico-typha", image("typha"), 5473]),
      workload("Deployment", "calico-kube-controllers", 1, [
        "calico-kube-controllers",
        image("kube-controllers"),
      ]),
      workload(
        "DaemonSet",
        "csi-node-driver",
        1,
        ["calico-csi", image("csi")],
        ["csi-node-driver-registrar", image("node-driver-registrar")],
      ),
    ],
    { others: RIGHTS },
  ),
  installed("APIServer apiservers", [
    workload("Deployment", "calico-apiserver", 2, ["calico-apiserver", image("apiserver"), 5443]),
  ]),
  installed("Goldmane goldmanes", [
    workload("Deployment", "goldmane", 1, ["goldmane", image("goldmane"), 7443]),
  ]),
  installed(
    "Whisker whiskers",
    [
      workload(
        "Deployment",
        "whisker",
        1,
        ["whisker", image("whisker"), 8081],
        ["whisker-backend", image("whisker-backend")],
      ),
    ],
    { services: [["whisker", 8081, { "k8s-app": "whisker" }]] },
  ),
];

/** Creates Calico's CRDs, installs the requested components and reports their availability. */
export function* tigera(client: RestClient, call: Call): Task {
  const column = (name: string, type: string, field: string, of = name) => ({
    name,
    type,
    jsonPath: `.status.conditions[?(@.type=="${of}")].${field}`,
  });
  const columns = [
    ...CONDITIONS.map((name) => column(name, "string", "status")),
    column("Since", "date", "lastTransitionTime", "Available"),
  ];
  yield* define(client, STATUSES, { columns });
  for (const def of [...CALICO_OPERATORS.map(({ kind }) => kindIn(kind)), ...CALICO.kinds])
    yield* define(client, def);
  function* report(custom: Custom, isUp: boolean): Task {
    const name = custom.kind === "Installation" ? "calico" : custom.kind.toLowerCase();
    const empty = { apiVersion: STATUSES.apiVersion, kind: STATUSES.kind, metadata: { name } };
    const known = yield* getObject(client, STATUSES, undefined, name);
    if (known === undefined) orRetry(yield* client.create(STATUSES, undefined, empty));
    const state = isUp ? "Available" : "Progressing";
    const wanted = CONDITIONS.map((type) => ({ type, status: type === state ? "True" : "False" }));
    if (hasSubset(at(known, "status.conditions"), wanted)) return;
    const conditions = wanted.map((one) => ({
      ...one,
      lastTransitionTime: formatTime(call.process.wallTime),
    }));
    yield* patchStatus(client, STATUSES, empty, { conditions });
  }
  operatorOf(CALICO_OPERATORS.map((row) => ({ ...row, report })))(client, call);
}
