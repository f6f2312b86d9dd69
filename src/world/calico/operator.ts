/** What Tigera's operator makes of an installation of Calico. */
import { formatTime } from "../kit/api";
import type { RestClient } from "../kit/client";
import { define, definitionOf } from "../kit/custom-kinds";
import type { Task } from "../kit/kernel";
import { textAt, type Crew, type Made, type Member } from "../kit/operands";
import { kindIn, Operator, type Grown } from "../kit/operator";
import { CNI_FOLDER, type Call } from "../kit/runtime";
import { CALICO } from "./policies";

const HOME = "calico-system";
const RBAC = "rbac.authorization.k8s.io";
const STATUSES = definitionOf("operator.tigera.io/v1", "TigeraStatus", "tigerastatuses");
const CONDITIONS = ["Available", "Progressing", "Degraded"];

const VERSION = "v3.31.2";
const image = (name: string): string => `quay.io/calico/${name}:${VERSION}`;

const crew = (kind: Crew["kind"], name: string, replicas: number, ...members: readonly Member[]): Crew => ({
  kind,
  name,
  replicas,
  labels: { "k8s-app": name, "app.kubernetes.io/name": name },
  members,
});

/** What the pod on each node may read. */
const RIGHTS: Made["others"] = [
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

/** The pod on each node first tells the runtime there of its network. */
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

const installed = (kind: string, crews: readonly Crew[], more: Made = {}): Grown => ({
  image: "quay.io/tigera/operator",
  kind: `operator.tigera.io/v1 ${kind} cluster`,
  makes: () => ({ home: HOME, crews, ...more }),
  status: (custom) => ({ computed: {}, variant: textAt(custom.spec, "variant", "Calico") }),
});

export const CALICO_OPERATORS: readonly Grown[] = [
  installed(
    "Installation installations",
    [
      {
        ...crew("DaemonSet", "calico-node", 1, ["calico-node", image("node")]),
        account: "calico-node",
        more: INSTALLER,
      },
      crew("Deployment", "calico-typha", 1, ["calico-typha", image("typha"), 5473]),
      crew("Deployment", "calico-kube-controllers", 1, [
        "calico-kube-controllers",
        image("kube-controllers"),
      ]),
      crew(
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
    crew("Deployment", "calico-apiserver", 2, ["calico-apiserver", image("apiserver"), 5443]),
  ]),
  installed("Goldmane goldmanes", [crew("Deployment", "goldmane", 1, ["goldmane", image("goldmane"), 7443])]),
  installed(
    "Whisker whiskers",
    [
      crew(
        "Deployment",
        "whisker",
        1,
        ["whisker", image("whisker"), 8081],
        ["whisker-backend", image("whisker-backend")],
      ),
    ],
    { doors: [["whisker", 8081, { "k8s-app": "whisker" }]] },
  ),
];

/** Defines Calico's kinds, installs what their objects ask for, and says of each part whether it is there. */
export function* tigera(client: RestClient, { process, context, err }: Call): Task {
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
  const told = new Map<string, boolean>();
  const tell = function* (name: string, isUp: boolean): Task {
    const { apiVersion, kind } = STATUSES;
    yield* client.create(STATUSES, undefined, { apiVersion, kind, metadata: { name } });
    const lastTransitionTime = formatTime(process.now);
    const conditions = CONDITIONS.map((type) => {
      const isSo = type === (isUp ? "Available" : "Progressing");
      return { type, status: isSo ? "True" : "False", lastTransitionTime };
    });
    yield* client.patch(STATUSES, undefined, name, {
      type: "merge",
      body: { status: { conditions } },
      subresource: "status",
    });
  };
  const rows = CALICO_OPERATORS.map((row): Grown => ({
    ...row,
    status(custom, ready, wanted) {
      const name = custom.kind === "Installation" ? "calico" : (custom.kind ?? "").toLowerCase();
      const isUp = ready >= wanted;
      if (told.get(name) !== isUp) process.spawn(`status of ${name}`, tell(name, isUp));
      told.set(name, isUp);
      return row.status?.(custom, ready, wanted) ?? {};
    },
  }));
  yield* new Operator(client, (line) => err(`${line}\n`)).run(rows, context.sandbox.namespace);
}
