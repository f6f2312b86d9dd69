/**
 * The RBAC bindings that let kubelets obtain certificates (kubeadm's `phases/bootstraptoken/node`), created with the
 * first bootstrap token.
 */
import { clusterRoleBindings } from "../../api/kinds/cluster-role-binding";
import type { Task } from "../../../machine/kernel/task";
import type { Server } from "../server";
import { settleApiServices } from "./api-services";
import { make } from "./bootstrap";
import { ensureBackdated } from "./deferred";

const apiGroup = "rbac.authorization.k8s.io";
const REQUESTS = "system:certificates.k8s.io:certificatesigningrequests";
const NEWCOMERS = "system:bootstrappers:kubeadm:default-node-token";

const BINDINGS = [
  { name: "kubeadm:node-autoapprove-bootstrap", group: NEWCOMERS, role: `${REQUESTS}:nodeclient` },
  {
    name: "kubeadm:node-autoapprove-certificate-rotation",
    group: "system:nodes",
    role: `${REQUESTS}:selfnodeclient`,
  },
  { name: "kubeadm:kubelet-bootstrap", group: NEWCOMERS, role: "system:node-bootstrapper" },
];

export function* ensureNodeBootstrapBindings(server: Server): Task {
  // If any binding exists, do not recreate those that a user deleted.
  if (BINDINGS.some(({ name }) => server.caches.find(clusterRoleBindings, "", name))) return;
  // A kubeadm cluster has no metrics-server. Installing it later creates its own APIService.
  yield* settleApiServices(server);
  for (const { name, group, role } of BINDINGS) {
    const roleRef = { apiGroup, kind: "ClusterRole", name: role };
    const subjects = [{ apiGroup, kind: "Group", name: group }];
    const binding = { ...make(clusterRoleBindings, { name }), roleRef, subjects };
    yield* ensureBackdated(server, clusterRoleBindings, binding);
  }
}
