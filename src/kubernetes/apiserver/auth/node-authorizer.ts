/**
 * Authorizes kubelets (`plugin/pkg/auth/authorizer/node/{node_authorizer,graph}.go`). A kubelet may read and write
 * its own Node, Lease and pods, and read the objects that those pods use. Static rules cover all other requests.
 */
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { pods } from "../../api/kinds/pod";
import { volumeAttachments } from "../../api/kinds/volume-attachment";
import { parseFieldRequirements } from "../../api/requests/field-selector";
import { SelectorError } from "../../api/requests/selector";
import { deviceClaimsOf } from "../../api/objects/device-claims";
import { claimKeysOf } from "../../api/objects/pod-claims";
import type { Pod } from "../../api/types";
import type { Caches } from "../cache/caches";
import { ALLOWED, NO_OPINION, type AuthorizationAttributes, type Decision } from "./attributes";
import { ruleAllows } from "./rbac";
import { SYSTEM_ROLES } from "./system-roles";
import { nodeOf } from "./user";

const READ = new Set(["get", "list", "watch"]);

const OWN_VERBS = new Set(["get", "create", "update", "patch", "delete"]);

/** Static rules for requests that are not authorized per object. Editing the ClusterRole does not affect them. */
const NODE_RULES = SYSTEM_ROLES.find(({ name }) => name === "system:node")?.rules ?? [];

export class NodeAuthorizer {
  readonly #caches: Caches;

  constructor(caches: Caches) {
    this.#caches = caches;
  }

  authorize(attrs: AuthorizationAttributes): Decision {
    const node = nodeOf(attrs.user);
    if (node === undefined) return NO_OPINION;
    if (!attrs.isResource) return NO_OPINION;
    switch (`${attrs.group}/${attrs.resource}`) {
      case "/secrets":
      case "/configmaps":
        return this.#used(node, attrs);
      case "/persistentvolumeclaims":
        return this.#mounted(node, attrs, (claim) => claim === `${attrs.namespace}/${attrs.name}`);
      case "/persistentvolumes":
        return this.#mounted(node, attrs, (claim) => {
          const { claimRef } = this.#caches.find(persistentVolumes, "", attrs.name)?.spec ?? {};
          return claim === `${claimRef?.namespace}/${claimRef?.name}`;
        });
      case "resource.k8s.io/resourceclaims":
        return this.#claimed(node, attrs);
      case "/serviceaccounts":
        return this.#serviceAccount(node, attrs);
      case "/nodes":
        if (READ.has(attrs.verb) && attrs.subresource === "") return ownNode(node, attrs);
        break;
      case "/pods":
        if (READ.has(attrs.verb) && attrs.subresource === "") return this.#pods(node, attrs);
        break;
      case "coordination.k8s.io/leases":
        return ownLease(node, attrs);
      case "storage.k8s.io/csinodes":
        return ownCsiNode(node, attrs);
      case "storage.k8s.io/volumeattachments": {
        const attachment = this.#caches.find(volumeAttachments, "", attrs.name);
        return onlyGet(attrs) ?? related(node, attrs, attachment?.spec.nodeName === node);
      }
      case "resource.k8s.io/resourceslices":
        if (!selects(attrs.fieldSelector, "spec.nodeName", node)) return NO_OPINION;
        break;
      default:
    }
    for (const rule of NODE_RULES) if (ruleAllows(rule, attrs)) return ALLOWED;
    return NO_OPINION;
  }

  #pods(node: string, attrs: AuthorizationAttributes): Decision {
    if (attrs.verb !== "get") {
      if (selects(attrs.fieldSelector, "spec.nodeName", node)) return ALLOWED;
      if (attrs.name === "") return refused("can only list/watch pods with spec.nodeName field selector");
    }
    return related(node, attrs, this.#caches.find(pods, attrs.namespace, attrs.name)?.spec.nodeName === node);
  }

  /** Allows reading a named Secret or ConfigMap if a pod on this node uses it. */
  #used(node: string, attrs: AuthorizationAttributes): Decision {
    if (!READ.has(attrs.verb)) return refused("can only read resources of this type");
    if (attrs.subresource !== "") return refused("cannot read subresource");
    if (attrs.namespace === "") return refused("can only read namespaced object of this type");
    return this.#byPod(node, attrs, (pod) => podUses(pod, attrs.resource, attrs.name));
  }

  /** Allows access to a named PVC (including status) or PV if a pod on this node mounts it. */
  #mounted(node: string, attrs: AuthorizationAttributes, isIt: (claim: string) => boolean): Decision {
    const isStatus = attrs.resource === "persistentvolumeclaims" && attrs.subresource === "status";
    if (isStatus && !["update", "patch"].includes(attrs.verb))
      return refused("can only get/update/patch this type");
    return (
      (isStatus ? undefined : onlyGet(attrs)) ??
      this.#byPod(node, attrs, (pod) => claimKeysOf(pod).some(isIt))
    );
  }

  /** Allows reading a named ResourceClaim if a pod on this node uses it. */
  #claimed(node: string, attrs: AuthorizationAttributes): Decision {
    return (
      onlyGet(attrs) ??
      this.#byPod(node, attrs, (pod) => [...deviceClaimsOf(pod).values()].includes(attrs.name))
    );
  }

  #serviceAccount(node: string, attrs: AuthorizationAttributes): Decision {
    const { verb, subresource, name } = attrs;
    if (verb !== "get" || subresource !== "") {
      if (verb !== "create" || name === "")
        return refused("can only create tokens for individual service accounts");
      if (subresource !== "token") return refused("can only create token subresource of serviceaccount");
    }
    return this.#byPod(node, attrs, (pod) => pod.spec.serviceAccountName === name);
  }

  #byPod(node: string, attrs: AuthorizationAttributes, needs: (pod: Pod) => boolean): Decision {
    const isGlobal = attrs.resource === "persistentvolumes";
    for (const pod of this.#podsOf(node))
      if ((isGlobal || pod.metadata.namespace === attrs.namespace) && needs(pod))
        return related(node, attrs, true);
    return related(node, attrs, false);
  }

  #podsOf(node: string): Iterable<Pod> {
    return this.#caches.of(pods).withTrigger(node) as Iterable<Pod>;
  }
}

function refused(reason: string): Decision {
  return { allowed: false, reason };
}

function onlyGet({ verb, subresource }: AuthorizationAttributes): Decision | undefined {
  if (verb !== "get") return refused("can only get individual resources of this type");
  return subresource === "" ? undefined : refused("cannot get subresource");
}

function related(node: string, { name }: AuthorizationAttributes, isRelated: boolean): Decision {
  if (name === "") return refused("No Object name found");
  return isRelated ? ALLOWED : refused(`no relationship found between node '${node}' and this object`);
}

function ownNode(node: string, { name }: AuthorizationAttributes): Decision {
  if (name === node) return ALLOWED;
  return refused(
    `node '${node}' cannot read ${name === "" ? "all nodes" : `'${name}'`}, only its own Node object`,
  );
}

function ownLease(node: string, { verb, namespace, name }: AuthorizationAttributes): Decision {
  if (!OWN_VERBS.has(verb)) return refused("can only get, create, update, patch, or delete a node lease");
  if (namespace !== "kube-node-lease")
    return refused('can only access leases in the "kube-node-lease" system namespace');
  if (verb === "create" || name === node) return ALLOWED;
  return refused("can only access node lease with the same name as the requesting node");
}

function ownCsiNode(node: string, { verb, subresource, name }: AuthorizationAttributes): Decision {
  if (!OWN_VERBS.has(verb)) return refused("can only get, create, update, patch, or delete a CSINode");
  if (subresource !== "") return refused("cannot authorize CSINode subresources");
  if (verb === "create" || name === node) return ALLOWED;
  return refused("can only access CSINode with the same name as the requesting node");
}

function selects(fieldSelector: string, field: string, value: string): boolean {
  if (fieldSelector === "") return false;
  try {
    return parseFieldRequirements(fieldSelector).some(
      (r) => r.field === field && r.equal && r.value === value,
    );
  } catch (e) {
    if (e instanceof SelectorError) return false;
    throw e;
  }
}

/** Whether a pod mounts or reads a secret or config map of its namespace. */
export function podUses(pod: Pod, resource: string, name: string): boolean {
  const secret = resource === "secrets";
  const { spec } = pod;
  if (secret && spec.imagePullSecrets?.some((s) => s.name === name)) return true;
  for (const volume of spec.volumes ?? []) {
    if (secret ? volume.secret?.secretName === name : volume.configMap?.name === name) return true;
    for (const source of volume.projected?.sources ?? []) {
      if ((secret ? source.secret?.name : source.configMap?.name) === name) return true;
    }
  }
  for (const container of [...(spec.initContainers ?? []), ...spec.containers]) {
    for (const from of container.envFrom ?? []) {
      if ((secret ? from.secretRef?.name : from.configMapRef?.name) === name) return true;
    }
    for (const { valueFrom } of container.env ?? []) {
      if ((secret ? valueFrom?.secretKeyRef?.name : valueFrom?.configMapKeyRef?.name) === name) return true;
    }
  }
  return false;
}
