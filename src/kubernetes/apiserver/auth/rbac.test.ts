import { describe, expect, it } from "vitest";
import { clusterRoleBindings } from "../../api/kinds/cluster-role-binding";
import { clusterRoles } from "../../api/kinds/cluster-role";
import { nodes } from "../../api/kinds/node";
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { pods } from "../../api/kinds/pod";
import { roleBindings } from "../../api/kinds/role-binding";
import { roles } from "../../api/kinds/role";
import { storageKey } from "../../api/registry";
import type { ResourceDefinition } from "../../api/resource";
import type { ApiObject, PolicyRule } from "../../api/types";
import { Caches } from "../cache/caches";
import type { AuthorizationAttributes } from "./attributes";
import { accessDenied, Authorizer } from "./authorizer";
import { BOOTSTRAP_BINDINGS, BOOTSTRAP_ROLES } from "./bootstrap-policy";
import { ruleAllows } from "./rbac";
import { ANONYMOUS, AUTHENTICATED, makeUser, MASTERS, NODES, type User } from "./user";

let revision = 0;

function put(caches: Caches, def: ResourceDefinition, namespace: string, name: string, rest: object): void {
  const metadata = { name, ...(namespace === "" ? {} : { namespace }), resourceVersion: String(++revision) };
  const object = {
    apiVersion: def.apiVersion,
    kind: def.kind,
    ...rest,
    metadata: { ...metadata, ...(rest as any).metadata },
  };
  caches.of(def).apply(storageKey(def, namespace, name), object as unknown as ApiObject, revision, 0, false);
}

function withBootstrapPolicy(): Caches {
  const caches = new Caches();
  for (const { name, namespace, rules, labels, aggregates } of BOOTSTRAP_ROLES) {
    const rest = { rules, metadata: { labels: labels ?? {} } };
    const aggregationRule = aggregates && { clusterRoleSelectors: [{ matchLabels: aggregates }] };
    put(
      caches,
      namespace === "" ? clusterRoles : roles,
      namespace,
      name,
      aggregationRule ? { ...rest, aggregationRule } : rest,
    );
  }
  for (const { name, namespace, role, subjects } of BOOTSTRAP_BINDINGS) {
    const roleRef = { apiGroup: "", kind: namespace === "" ? "ClusterRole" : "Role", name: role };
    put(caches, namespace === "" ? clusterRoleBindings : roleBindings, namespace, name, {
      roleRef,
      subjects,
    });
  }
  return caches;
}

function request(
  user: User,
  verb: string,
  what: string,
  more: Partial<AuthorizationAttributes> = {},
): AuthorizationAttributes {
  const [target = "", subresource = ""] = what.split("/");
  const dot = target.indexOf(".");
  return {
    user,
    verb,
    isResource: true,
    path: "",
    group: dot < 0 ? "" : target.slice(dot + 1),
    resource: dot < 0 ? target : target.slice(0, dot),
    subresource,
    namespace: "",
    name: "",
    fieldSelector: "",
    ...more,
  };
}

function path(user: User, url: string): AuthorizationAttributes {
  return { ...request(user, "get", ""), isResource: false, path: url };
}

const user = (name: string, ...groups: string[]) => makeUser(name, [...groups, AUTHENTICATED]);
const KCM = user("system:kube-controller-manager");
const SCHEDULER = user("system:kube-scheduler");
const CCM = user("system:cloud-controller-manager");
const PROXY = user("system:kube-proxy");
const CCM_ACCOUNT = user("system:serviceaccount:kube-system:cloud-controller-manager");
const NODE = user("system:node:n1", NODES);
const JANE = user("jane");

describe("a rule", () => {
  const pods: PolicyRule = { verbs: ["get"], apiGroups: [""], resources: ["pods"] };
  it.each<[string, PolicyRule, AuthorizationAttributes, boolean]>([
    ["its resource", pods, request(JANE, "get", "pods"), true],
    ["another verb", pods, request(JANE, "list", "pods"), false],
    ["another group", pods, request(JANE, "get", "pods.apps"), false],
    ["a subresource", pods, request(JANE, "get", "pods/log"), false],
    ["a subresource by name", { ...pods, resources: ["pods/log"] }, request(JANE, "get", "pods/log"), true],
    ["a wildcard subresource", { ...pods, resources: ["*/log"] }, request(JANE, "get", "pods/log"), true],
    [
      "everything",
      { verbs: ["*"], apiGroups: ["*"], resources: ["*"] },
      request(JANE, "patch", "nodes.x/status"),
      true,
    ],
    ["its name", { ...pods, resourceNames: ["a"] }, request(JANE, "get", "pods", { name: "a" }), true],
    ["another name", { ...pods, resourceNames: ["a"] }, request(JANE, "get", "pods", { name: "b" }), false],
    ["no name", { ...pods, resourceNames: ["a"] }, request(JANE, "get", "pods"), false],
    ["a path", { verbs: ["get"], nonResourceURLs: ["/api/*"] }, path(JANE, "/api/v1"), true],
    ["another path", { verbs: ["get"], nonResourceURLs: ["/api/*"] }, path(JANE, "/apis"), false],
    [
      "a path for a resource",
      { verbs: ["get"], nonResourceURLs: ["*"] },
      request(JANE, "get", "pods"),
      false,
    ],
  ])("on %s", (_what, rule, attrs, allowed) => {
    expect(ruleAllows(rule, attrs)).toBe(allowed);
  });
});

describe("the bootstrap policy", () => {
  const authorizer = new Authorizer(withBootstrapPolicy());
  const system = { namespace: "kube-system" };

  it.each<[AuthorizationAttributes, boolean]>([
    [request(user("root", MASTERS), "delete", "anything.at.all"), true],
    [path(ANONYMOUS, "/readyz"), true],
    [path(ANONYMOUS, "/version"), true],
    [path(ANONYMOUS, "/api"), false],
    [path(JANE, "/apis/apps/v1"), true],
    [request(JANE, "create", "selfsubjectaccessreviews.authorization.k8s.io"), true],
    [request(JANE, "list", "pods"), false],
    [
      request(KCM, "update", "leases.coordination.k8s.io", { ...system, name: "kube-controller-manager" }),
      true,
    ],
    [request(KCM, "create", "pods", { namespace: "default" }), true],
    [request(KCM, "patch", "nodes/status"), true],
    [request(KCM, "watch", "anything.at.all"), true],
    // The DaemonSet controller used to bind its own pods, and its role still allows that.
    [request(KCM, "create", "pods/binding", { namespace: "default" }), true],
    [request(SCHEDULER, "create", "pods/binding", { namespace: "default" }), true],
    [request(SCHEDULER, "patch", "pods/status", { namespace: "default" }), true],
    [request(SCHEDULER, "create", "pods", { namespace: "default" }), false],
    [request(SCHEDULER, "watch", "configmaps", system), true],
    [request(SCHEDULER, "watch", "configmaps", { namespace: "default" }), false],
    [request(CCM, "patch", "services/status", { namespace: "default" }), true],
    [request(CCM, "delete", "nodes", { name: "n1" }), true],
    [request(PROXY, "watch", "endpointslices.discovery.k8s.io"), true],
    [request(PROXY, "watch", "secrets"), false],
    [request(CCM_ACCOUNT, "list", "services"), true],
    [request(CCM_ACCOUNT, "list", "roles"), false],
    [request(user("system:serviceaccount:default:cloud-controller-manager"), "list", "services"), false],
  ])("%#", (attrs, allowed) => {
    expect(authorizer.authorize(attrs).allowed).toBe(allowed);
  });
});

it("reflects added and deleted bindings", () => {
  const caches = withBootstrapPolicy();
  const authorizer = new Authorizer(caches);
  const attrs = request(JANE, "delete", "deployments.apps", { namespace: "team" });
  expect(authorizer.authorize(attrs).allowed).toBe(false);
  const roleRef = { apiGroup: "", kind: "ClusterRole", name: "system:aggregate-to-edit" };
  put(caches, roleBindings, "team", "jane", { roleRef, subjects: [{ kind: "User", name: "jane" }] });
  expect(authorizer.authorize(attrs).allowed).toBe(true);
  expect(authorizer.authorize({ ...attrs, namespace: "other" }).allowed).toBe(false);
  expect(
    authorizer.authorize(
      request(JANE, "create", "rolebindings.rbac.authorization.k8s.io", { namespace: "team" }),
    ).allowed,
  ).toBe(false);
  caches.of(roleBindings).apply(storageKey(roleBindings, "team", "jane"), undefined, ++revision, 0, false);
  expect(authorizer.authorize(attrs).allowed).toBe(false);
});

it("reports a binding's missing role", () => {
  const caches = new Caches();
  const roleRef = { apiGroup: "", kind: "ClusterRole", name: "ghost" };
  put(caches, clusterRoleBindings, "", "b", { roleRef, subjects: [{ kind: "Group", name: AUTHENTICATED }] });
  expect(new Authorizer(caches).authorize(request(JANE, "get", "pods"))).toEqual({
    allowed: false,
    reason: 'RBAC: clusterrole.rbac.authorization.k8s.io "ghost" not found',
  });
});

it("reports a RoleBinding's missing role only in its namespace", () => {
  const caches = new Caches();
  const roleRef = { apiGroup: "", kind: "Role", name: "ghost" };
  put(caches, roleBindings, "team", "b", { roleRef, subjects: [{ kind: "Group", name: AUTHENTICATED }] });
  const decisionIn = (namespace: string) =>
    new Authorizer(caches).authorize({ ...request(JANE, "get", "pods"), namespace });
  expect(decisionIn("team")).toMatchObject({
    reason: 'RBAC: role.rbac.authorization.k8s.io "ghost" not found',
  });
  for (const namespace of ["other", ""])
    expect(decisionIn(namespace)).toEqual({ allowed: false, reason: "" });
});

describe("the node authorizer", () => {
  const caches = withBootstrapPolicy();
  const volumes = [
    { name: "v", secret: { secretName: "used" } },
    { name: "c", configMap: { name: "conf" } },
    { name: "d", persistentVolumeClaim: { claimName: "data" } },
  ];
  const spec = { nodeName: "n1", serviceAccountName: "robot", volumes, containers: [{ name: "c" }] };
  put(caches, pods, "default", "mine", { spec });
  put(caches, pods, "default", "other", {
    spec: { ...spec, nodeName: "n2", volumes: [{ name: "v", secret: { secretName: "theirs" } }] },
  });
  put(caches, nodes, "", "n1", { spec: {} });
  for (const name of ["data", "else"]) {
    put(caches, persistentVolumes, "", `pv-${name}`, { spec: { claimRef: { namespace: "default", name } } });
  }
  const authorizer = new Authorizer(caches);
  const ns = { namespace: "default" };
  const lease = { namespace: "kube-node-lease" };

  it.each<[string, string, Partial<AuthorizationAttributes>, boolean]>([
    ["get", "nodes", { name: "n1" }, true],
    ["get", "nodes", { name: "n2" }, false],
    ["watch", "nodes", { name: "n1" }, true],
    ["list", "nodes", {}, false],
    ["create", "nodes", {}, true],
    ["patch", "nodes/status", { name: "n1" }, true],
    ["watch", "pods", { fieldSelector: "spec.nodeName=n1" }, true],
    ["watch", "pods", { fieldSelector: "spec.nodeName=n2" }, false],
    ["list", "pods", {}, false],
    ["get", "pods", { ...ns, name: "mine" }, true],
    ["get", "pods", { ...ns, name: "other" }, false],
    ["patch", "pods/status", { ...ns, name: "mine" }, true],
    ["get", "secrets", { ...ns, name: "used" }, true],
    ["watch", "secrets", { ...ns, name: "used" }, true],
    ["get", "secrets", { ...ns, name: "theirs" }, false],
    ["list", "secrets", ns, false],
    ["get", "configmaps", { ...ns, name: "conf" }, true],
    ["get", "configmaps", { namespace: "kube-system", name: "conf" }, false],
    ["get", "persistentvolumeclaims", { ...ns, name: "data" }, true],
    ["patch", "persistentvolumeclaims/status", { ...ns, name: "data" }, true],
    ["patch", "persistentvolumeclaims", { ...ns, name: "data" }, false],
    ["get", "persistentvolumeclaims", { ...ns, name: "else" }, false],
    ["get", "persistentvolumes", { name: "pv-data" }, true],
    ["get", "persistentvolumes", { name: "pv-else" }, false],
    ["patch", "persistentvolumes/status", { name: "pv-data" }, false],
    ["create", "serviceaccounts/token", { ...ns, name: "robot" }, true],
    ["create", "serviceaccounts/token", { ...ns, name: "boss" }, false],
    ["update", "leases.coordination.k8s.io", { ...lease, name: "n1" }, true],
    ["update", "leases.coordination.k8s.io", { ...lease, name: "n2" }, false],
    ["get", "leases.coordination.k8s.io", { namespace: "kube-system", name: "n1" }, false],
    ["create", "events", ns, true],
    ["watch", "services", {}, true],
    ["delete", "services", { ...ns, name: "x" }, false],
  ])("%s %s %j", (verb, what, more, allowed) => {
    expect(authorizer.authorize(request(NODE, verb, what, more)).allowed).toBe(allowed);
  });

  it("denies a node user name without the system:nodes group", () => {
    const impostor = user("system:node:n1");
    expect(authorizer.authorize(request(impostor, "get", "nodes", { name: "n1" })).allowed).toBe(false);
  });
});

describe("accessDenied", () => {
  it.each<[AuthorizationAttributes, string, string]>([
    [
      request(JANE, "list", "pods", { namespace: "default" }),
      "",
      'pods is forbidden: User "jane" cannot list resource "pods" in API group "" in the namespace "default"',
    ],
    [
      request(JANE, "get", "deployments.apps/scale", { namespace: "a", name: "d" }),
      "",
      'deployments.apps "d" is forbidden: User "jane" cannot get resource "deployments/scale" ' +
        'in API group "apps" in the namespace "a"',
    ],
    [
      request(JANE, "list", "nodes"),
      "why",
      'nodes is forbidden: User "jane" cannot list resource "nodes" in API group "" at the cluster scope: why',
    ],
    [path(ANONYMOUS, "/"), "", 'forbidden: User "system:anonymous" cannot get path "/"'],
  ])("%#", (attrs, reason, message) => {
    expect(accessDenied(attrs, reason)).toMatchObject({ code: 403, reason: "Forbidden", message });
  });
});
