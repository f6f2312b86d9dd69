/** Roles and bindings that every cluster has (`plugin/pkg/auth/authorizer/rbac/bootstrappolicy`). */
import type { Subject } from "../../api/types";
import { CONTROLLER_ROLES } from "./controller-roles";
import type { NamedRules } from "./role-notation";
import { SYSTEM_ROLES } from "./system-roles";
import { AUTHENTICATED, MASTERS, UNAUTHENTICATED } from "./user";

export interface BootstrapRole extends NamedRules {
  readonly labels?: Readonly<Record<string, string>>;
  /** Selects the ClusterRoles to aggregate. */
  readonly aggregates?: Readonly<Record<string, string>>;
}

export interface BootstrapBinding {
  readonly name: string;
  /** Empty for a ClusterRoleBinding. */
  readonly namespace: string;
  readonly role: string;
  readonly subjects: readonly Subject[];
}

const RBAC = "rbac.authorization.k8s.io";
const SYSTEM = "kube-system";
const CONTROLLER = "system:controller:";

const user = (name: string): Subject => ({ kind: "User", apiGroup: RBAC, name });
const group = (name: string): Subject => ({ kind: "Group", apiGroup: RBAC, name });
const account = (name: string): Subject => ({ kind: "ServiceAccount", namespace: SYSTEM, name });
const partOf = (role: string | undefined): Record<string, string> =>
  role === undefined ? {} : { [`${RBAC}/aggregate-to-${role}`]: "true" };

/** Each role aggregates into the next. */
const AGGREGATED = ["view", "edit", "admin"];

export const BOOTSTRAP_ROLES: readonly BootstrapRole[] = [
  ...AGGREGATED.map((name, i) => ({
    name,
    namespace: "",
    rules: [],
    labels: partOf(AGGREGATED[i + 1]),
    aggregates: partOf(name),
  })),
  ...SYSTEM_ROLES.map((role) => ({ ...role, labels: partOf(role.name.split("system:aggregate-to-")[1]) })),
  ...CONTROLLER_ROLES.map((role) => ({ ...role, name: CONTROLLER + role.name })),
];

function binding(role: string, subjects: readonly Subject[], namespace = "", name = role): BootstrapBinding {
  return { name, namespace, role, subjects };
}

const KCM = user("system:kube-controller-manager");
const SCHEDULER = user("system:kube-scheduler");
const READER = "extension-apiserver-authentication-reader";

export const BOOTSTRAP_BINDINGS: readonly BootstrapBinding[] = [
  binding("cluster-admin", [group(MASTERS)]),
  binding("system:discovery", [group(AUTHENTICATED)]),
  binding("system:basic-user", [group(AUTHENTICATED)]),
  binding("system:public-info-viewer", [group(AUTHENTICATED), group(UNAUTHENTICATED)]),
  binding("system:service-account-issuer-discovery", [group("system:serviceaccounts")]),
  binding("system:monitoring", [group("system:monitoring")]),
  binding("system:kube-controller-manager", [KCM]),
  binding("system:kube-scheduler", [SCHEDULER]),
  binding("system:volume-scheduler", [SCHEDULER]),
  binding("system:kube-dns", [account("kube-dns")]),
  binding("system:node-proxier", [user("system:kube-proxy")]),
  // Kubelets get their permissions from the node authorizer.
  binding("system:node", []),
  binding("system:cloud-controller-manager", [
    user("system:cloud-controller-manager"),
    account("cloud-controller-manager"),
  ]),
  binding(READER, [KCM, SCHEDULER], SYSTEM, `system::${READER}`),
  binding(
    "system::leader-locking-kube-controller-manager",
    [KCM, account("kube-controller-manager"), account("leader-election-controller")],
    SYSTEM,
  ),
  binding("system::leader-locking-kube-scheduler", [SCHEDULER, account("kube-scheduler")], SYSTEM),
  // Without per-controller ServiceAccounts, controllers use the controller manager's identity.
  ...CONTROLLER_ROLES.map(({ name, namespace }) =>
    binding(CONTROLLER + name, [account(name), KCM], namespace),
  ),
];
