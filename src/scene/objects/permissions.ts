/** Builds the graph of subjects, bindings and roles that concern a namespace, without the cluster's own. */
import { isInSystemNamespace } from "../../shared/kubernetes/system-namespace";
import { compareText } from "../../shared/text/compare";
import { findByName } from "../../kubernetes/api/registry";
import type { ApiObject, PolicyRule, Subject } from "../../kubernetes/api/types";
import { isBinding, namespaceOfAccount, roleKeyOf, rulesOfRole, type Binding } from "./bindings";
import type { NamespaceGraph } from "./graph";
import { objectNode, placeholderNode, shortNameOf } from "./object-node";
import type { Part } from "./parts";
import type { Refusal } from "./refusals";
import { isKind, type StoredObjects } from "./stored";
import type { Card, ObjectEdge, Role, TableRow } from "./types";

/** Further objects are only counted. */
const MAX_CARDS = 45;

/** A card has space for only the start of a longer list of resources, so short names such as `pods` go first. */
const MAX_IN_WRITTEN_ORDER = 6;

const RESOURCES = /^(?:serviceaccounts|(?:cluster)?role(?:binding)?s)\//;

/** The preinstalled add-ons whose objects have neither a label nor a prefix that would identify them. */
const ADDONS = /^cluster\w+\/policy-agent$|^role\w+\/kube-system\/kube-proxy$/;

/** The API server labels its defaults. kubeadm and most add-ons use a prefix. */
const isBuiltIn = (key: string, { metadata: { name = "", labels } }: ApiObject): boolean =>
  labels?.["kubernetes.io/bootstrapping"] === "rbac-defaults" ||
  /^(?:system|kubeadm):/.test(name) ||
  ADDONS.test(key);

/** Names resources as `kubectl describe role` does, `deployments.apps/scale`, with any resource name in brackets. */
function resourcesOf(rule: PolicyRule): string[] {
  const { apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
  const qualified = apiGroups.flatMap((group) =>
    resources.map((resource) => {
      const [name = "", ...subresource] = resource.split("/");
      // Without its group, a resource that belongs to another one would seem to be granted.
      const note = group === "" && findByName(name)?.group ? ' (apiGroups: "")' : "";
      return [group === "" ? name : `${name}.${group}`, ...subresource].join("/") + note;
    }),
  );
  const named = qualified.flatMap((one) =>
    resourceNames.length === 0 ? one : resourceNames.map((name) => `${one}[${name}]`),
  );
  return [...named, ...nonResourceURLs];
}

/** Rules with the same verbs share a row. */
export function ruleRows(rules: readonly PolicyRule[]): TableRow[] {
  return [...Map.groupBy(rules, ({ verbs }) => verbs.toSorted(compareText).join()).values()].map((same) => {
    const items = [...new Set(same.flatMap(resourcesOf))];
    if (items.length > MAX_IN_WRITTEN_ORDER) items.sort((a, b) => a.length - b.length);
    return { heads: same[0]?.verbs ?? [], items };
  });
}

class PermissionsBuilder {
  readonly cards = new Map<string, Card>();
  readonly edges = new Map<string, ObjectEdge>();
  readonly #stored: StoredObjects;
  readonly #namespace: string;

  constructor(
    stored: StoredObjects,
    namespace: string,
    { objects }: NamespaceGraph,
    refusals: readonly Refusal[],
  ) {
    this.#stored = stored;
    this.#namespace = namespace;
    const refused = Map.groupBy(
      refusals.filter(({ pod }) => pod.metadata.namespace === namespace),
      ({ account }) => `serviceaccounts/${namespace}/${account}`,
    );
    // These come first, so that the limit on cards never omits them.
    for (const key of [...refused.keys()].sort(compareText)) {
      const account = stored.get(key);
      if (account) this.#add(key, account, "subject");
    }
    const all = [...stored.keys()]
      .filter((key) => RESOURCES.test(key))
      .flatMap((key) => {
        const object = stored.get(key);
        return object && !isBuiltIn(key, object) ? [{ key, object }] : [];
      })
      // The namespace's own objects come before the cluster-scoped ones.
      .sort((a, b) => compareText(b.object.kind, a.object.kind) || compareText(a.key, b.key));
    const bindings = all.flatMap(({ key, object }) => (isBinding(object) ? { key, object } : []));
    for (const { key, object } of bindings) if (this.#concerns(object)) this.#addBinding(key, object);
    const bound = new Set(bindings.map(({ object }) => roleKeyOf(object)));
    for (const { key, object } of all) {
      const { namespace: home = "default", name } = object.metadata;
      if (home !== namespace || isBinding(object) || bound.has(key)) continue;
      if (object.kind !== "ServiceAccount") this.#addRole(key, object);
      else if (name !== "default" && !isInSystemNamespace({ namespace })) this.#add(key, object, "subject");
    }
    this.#addPods(objects, refused);
  }

  /** A binding concerns the namespaces of its ServiceAccounts. A cluster-wide one of users concerns them all. */
  #concerns(binding: Binding): boolean {
    const { metadata, subjects = [] } = binding;
    if (metadata.namespace === this.#namespace) return true;
    const isClusterWide = metadata.namespace === undefined;
    const isHere = (subject: Subject): boolean => {
      if (subject.kind !== "ServiceAccount") return isClusterWide;
      const home = namespaceOfAccount(subject, binding);
      return home === this.#namespace || (isClusterWide && !this.#stored.has(`namespaces/${home}`));
    };
    return subjects.length === 0 ? isClusterWide : subjects.some(isHere);
  }

  #add(key: string, object: ApiObject, role: Role, more: Partial<Card> = {}): string {
    const { summary: _summary, ...node } = objectNode(key, object);
    const { namespace = this.#namespace } = object.metadata;
    const shortName = namespace === this.#namespace ? node.name : `${namespace}/${node.name}`;
    const note = node.note === "ending" ? node.note : isBuiltIn(key, object) ? "built-in" : undefined;
    this.cards.set(node.id, { ...node, role, shortName, note, ...more });
    return node.id;
  }

  #addPlaceholder(kind: string, name: string, role: Role, more: Partial<Card> = {}): string {
    const id = `${role}/${kind}/${name}`;
    this.cards.set(id, { ...placeholderNode(id, kind, name, role), ...more });
    return id;
  }

  #addMissing(kind: string, key: string, role: Role): string {
    const path = key.slice(key.indexOf("/") + 1);
    const name = path.startsWith(`${this.#namespace}/`) ? path.slice(this.#namespace.length + 1) : path;
    return this.#addPlaceholder(kind, name, role, { missing: { key: "no-object" } });
  }

  #addRole(key: string, role: ApiObject): string {
    return this.#add(key, role, "rbac-role", {
      summary: { key: "table", rows: ruleRows(rulesOfRole(role)) },
    });
  }

  #addSubject(subject: Subject, binding: Binding): string {
    const { kind, name } = subject;
    if (kind !== "ServiceAccount") return this.#addPlaceholder(kind, name, "subject");
    const key = `serviceaccounts/${namespaceOfAccount(subject, binding)}/${name}`;
    const account = this.#stored.get(key);
    return account ? this.#add(key, account, "subject") : this.#addMissing(kind, key, "subject");
  }

  #addBinding(key: string, binding: ApiObject & Binding): void {
    const namespace = binding.metadata.namespace ?? "";
    const from = this.#add(key, binding, "binding", { summary: { key: "scope", namespace } });
    const connect = (to: string, type: ObjectEdge["type"]): void => {
      this.edges.set(`${from} ${to}`, { from, to, type });
    };
    const roleKey = roleKeyOf(binding);
    const role = this.#stored.get(roleKey);
    const { kind } = binding.roleRef;
    connect(role ? this.#addRole(roleKey, role) : this.#addMissing(kind, roleKey, "rbac-role"), "grants");
    for (const subject of binding.subjects ?? []) connect(this.#addSubject(subject, binding), "grants-to");
  }

  #addPods(objects: NamespaceGraph["objects"], refused: ReadonlyMap<string, readonly Refusal[]>): void {
    const accounts = [...this.cards.values()].filter(({ id, role }) => role === "subject" && objects.has(id));
    if (accounts.length === 0) return;
    const pods = Map.groupBy(objects, ([, pod]) =>
      isKind(pod, "Pod") ? pod.spec.serviceAccountName : undefined,
    );
    for (const card of accounts) {
      const users = pods.get(card.name) ?? [];
      const refusals = refused.get(card.subject) ?? [];
      const name = (refusals[0]?.pod ?? users[0]?.[1])?.metadata.name;
      if (name === undefined) continue;
      const requests = new Map(
        refusals.map(({ resource, request: { verb, namespace } }) => [
          `${verb} ${resource} ${namespace}`,
          { verb, resource, namespace },
        ]),
      );
      this.cards.set(card.id, {
        ...card,
        targets: users.map(([id]) => id),
        summary: { key: "used-by", pods: users.length, first: shortNameOf("Pod", name) },
        ...(requests.size > 0 && {
          refused: [...requests].sort(([a], [b]) => compareText(a, b)).map(([, request]) => request),
        }),
      });
    }
  }
}

export function permissionsOf(
  stored: StoredObjects,
  namespace: string,
  graph: NamespaceGraph,
  refusals: readonly Refusal[],
): Part {
  const builder = new PermissionsBuilder(stored, namespace, graph, refusals);
  const all = [...builder.cards.values()];
  // A binding is followed by its role, and would seem to grant nothing without it.
  const cards = all.slice(
    0,
    MAX_CARDS - Number(all[MAX_CARDS - 1]?.role === "binding" && all.length > MAX_CARDS),
  );
  const kept = new Set(cards.map(({ id }) => id));
  const edges = [...builder.edges.values()].filter(({ from, to }) => kept.has(from) && kept.has(to));
  return { cards, edges, omitted: all.length - cards.length };
}
