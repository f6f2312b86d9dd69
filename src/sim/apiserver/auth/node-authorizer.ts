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

/** For all that is not decided object by object. A change of the role in the cluster does not change them. */
const NODE_RULES = SYSTEM_ROLES.find(({ name }) => name === "system:node")?.rules ?? [];

export class NodeAuthorizer {
  readonly #caches: Caches;

  constructor(caches: Caches) {
    this.#caches = caches;
  }

  authorize(asked: AuthorizationAttributes): Decision {
    const node = nodeOf(asked.user);
    if (node === undefined) return NO_OPINION;
    if (!asked.isResource) return NO_OPINION;
    switch (`${asked.group}/${asked.resource}`) {
      case "/secrets":
      case "/configmaps":
        return this.#used(node, asked);
      case "/persistentvolumeclaims":
        return this.#mounted(node, asked, (claim) => claim === `${asked.namespace}/${asked.name}`);
      case "/persistentvolumes":
        return this.#mounted(node, asked, (claim) => {
          const { claimRef } = this.#caches.find(persistentVolumes, "", asked.name)?.spec ?? {};
          return claim === `${claimRef?.namespace}/${claimRef?.name}`;
        });
      case "resource.k8s.io/resourceclaims":
        return this.#claimed(node, asked);
      case "/serviceaccounts":
        return this.#serviceAccount(node, asked);
      case "/nodes":
        if (READ.has(asked.verb) && asked.subresource === "") return ownNode(node, asked);
        break;
      case "/pods":
        if (READ.has(asked.verb) && asked.subresource === "") return this.#pods(node, asked);
        break;
      case "coordination.k8s.io/leases":
        return ownLease(node, asked);
      case "storage.k8s.io/csinodes":
        return ownCsiNode(node, asked);
      case "storage.k8s.io/volumeattachments": {
        const attachment = this.#caches.find(volumeAttachments, "", asked.name);
        return onlyGet(asked) ?? related(node, asked, attachment?.spec.nodeName === node);
      }
      case "resource.k8s.io/resourceslices":
        if (!selects(asked.fieldSelector, "spec.nodeName", node)) return NO_OPINION;
        break;
      default:
    }
    for (const rule of NODE_RULES) if (ruleAllows(rule, asked)) return ALLOWED;
    return NO_OPINION;
  }

  #pods(node: string, asked: AuthorizationAttributes): Decision {
    if (asked.verb !== "get") {
      if (selects(asked.fieldSelector, "spec.nodeName", node)) return ALLOWED;
      if (asked.name === "") return refused("can only list/watch pods with spec.nodeName field selector");
    }
    return related(node, asked, this.#caches.find(pods, asked.namespace, asked.name)?.spec.nodeName === node);
  }

  /** Secrets and config maps: one by name, and only if a pod of this node uses it. */
  #used(node: string, asked: AuthorizationAttributes): Decision {
    if (!READ.has(asked.verb)) return refused("can only read resources of this type");
    if (asked.subresource !== "") return refused("cannot read subresource");
    if (asked.namespace === "") return refused("can only read namespaced object of this type");
    return this.#byPod(node, asked, (pod) => podUses(pod, asked.resource, asked.name));
  }

  /** Claims and volumes: one by name, if a pod of this node mounts it; of claims the status, too. */
  #mounted(node: string, asked: AuthorizationAttributes, isIt: (claim: string) => boolean): Decision {
    const isStatus = asked.resource === "persistentvolumeclaims" && asked.subresource === "status";
    if (isStatus && !["update", "patch"].includes(asked.verb))
      return refused("can only get/update/patch this type");
    return (
      (isStatus ? undefined : onlyGet(asked)) ??
      this.#byPod(node, asked, (pod) => claimKeysOf(pod).some(isIt))
    );
  }

  /** Claims of devices: one by name, if a pod of this node has it. */
  #claimed(node: string, asked: AuthorizationAttributes): Decision {
    return (
      onlyGet(asked) ??
      this.#byPod(node, asked, (pod) => [...deviceClaimsOf(pod).values()].includes(asked.name))
    );
  }

  #serviceAccount(node: string, asked: AuthorizationAttributes): Decision {
    const { verb, subresource, name } = asked;
    if (verb !== "get" || subresource !== "") {
      if (verb !== "create" || name === "")
        return refused("can only create tokens for individual service accounts");
      if (subresource !== "token") return refused("can only create token subresource of serviceaccount");
    }
    return this.#byPod(node, asked, (pod) => pod.spec.serviceAccountName === name);
  }

  #byPod(node: string, asked: AuthorizationAttributes, needs: (pod: Pod) => boolean): Decision {
    const isGlobal = asked.resource === "persistentvolumes";
    for (const pod of this.#podsOf(node))
      if ((isGlobal || pod.metadata.namespace === asked.namespace) && needs(pod))
        return related(node, asked, true);
    return related(node, asked, false);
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
