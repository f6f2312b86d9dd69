import { compareText } from "../../../shared/text/compare";
import { ageColumn, column, nameColumn } from "../columns";
import { duplicate, forbiddenField } from "../field-error";
import type { FieldError } from "../field-error";
import { lazyRules } from "../lazy-rules";
import { findCondition } from "../objects/meta";
import { NONE, orNone } from "../printing/cells";
import { defineResource } from "../resource";
import { NODE_PROXY, STATUS } from "../requests/subresources";
import type { Node } from "../types";
import { validateTaints } from "../validation/scheduling";

const ROLE_PREFIX = "node-role.kubernetes.io/";
const UNKNOWN = "<unknown>";

/** The STATUS column. A Ready condition of Unknown prints as `NotReady`, and a missing one as `Unknown`. */
export function nodeStatusText(node: Node): string {
  const ready = findCondition(node.status.conditions, "Ready");
  const text = ready === undefined ? "Unknown" : ready.status === "True" ? "Ready" : "NotReady";
  return node.spec.unschedulable === true ? `${text},SchedulingDisabled` : text;
}

/** Roles by label, sorted: `control-plane`; `<none>` for a plain worker. */
export function nodeRoles(node: Node): string {
  const roles = new Set<string>();
  const labels = node.metadata.labels ?? {};
  for (const key of Object.keys(labels)) {
    if (key.startsWith(ROLE_PREFIX) && key.length > ROLE_PREFIX.length)
      roles.add(key.slice(ROLE_PREFIX.length));
    else if (key === "kubernetes.io/role" && labels[key]) roles.add(labels[key]);
  }
  return orNone([...roles].sort(compareText).join(","));
}

function address(node: Node, type: string): string {
  return node.status.addresses?.find((a) => a.type === type)?.address ?? NONE;
}

/** The kernel version and architecture, e.g. `6.8.0 (amd64)`. */
function kernelText({ status: { nodeInfo } }: Node): string {
  const version = nodeInfo?.kernelVersion || UNKNOWN;
  return nodeInfo?.architecture ? `${version} (${nodeInfo.architecture})` : version;
}

function validate(node: Node): FieldError[] {
  const errors = lazyRules.ifLoaded?.node.validateAlways(node) ?? [];
  if (node.spec.taints !== undefined) validateTaints(node.spec.taints, "metadata.taints", errors);
  return errors;
}

/** providerID and podCIDRs are immutable once set (`ValidateNodeUpdate`). */
function validateUpdate(next: Node, prev: Node): FieldError[] {
  if (next.spec === prev.spec && next.status === prev.status) return [];
  const errors = validate(next);
  const addresses = new Set<string>();
  for (const [i, one] of (next.status.addresses ?? []).entries()) {
    const key = `${one.type} ${one.address}`;
    if (addresses.has(key)) errors.push(duplicate(`status.addresses[${i}]`, one));
    addresses.add(key);
  }
  const before = prev.spec.podCIDRs ?? [];
  const after = next.spec.podCIDRs ?? [];
  if (String(before) !== String(after)) errors.push(...(lazyRules.ifLoaded?.node.validate(next) ?? []));
  if (before.length > 0 && String(before) !== String(after)) {
    errors.push(
      forbiddenField("spec.podCIDRs", 'node updates may not change podCIDR except from "" to valid'),
    );
  }
  if (prev.spec.providerID && next.spec.providerID !== prev.spec.providerID) {
    const text = 'node updates may not change providerID except from "" to valid';
    errors.push(forbiddenField("spec.providerID", text));
  }
  return errors;
}

/** `podCIDR` is the first of `podCIDRs`, and wins where they differ (`pkg/apis/core/v1/conversion.go`). */
function withPodCidrs(node: Node): Node {
  const { podCIDRs = [], podCIDR = podCIDRs[0] } = node.spec;
  if (podCIDR === undefined || node.spec.podCIDR === podCIDRs[0]) return node;
  return {
    ...node,
    spec: { ...node.spec, podCIDR, podCIDRs: podCIDR === podCIDRs[0] ? podCIDRs : [podCIDR] },
  };
}

export const nodes = defineResource<Node>({
  group: "",
  version: "v1",
  kind: "Node",
  resource: "nodes",
  shortNames: ["no"],
  namespaced: false,
  storagePrefix: "/registry/minions",
  generation: false,
  emptyStatus: {},
  // A kubelet registers its node together with the status.
  keepStatusOnCreate: true,
  subresources: { proxy: NODE_PROXY, status: STATUS },
  triggerField: "metadata.name",
  fields: { "spec.unschedulable": (node) => String(node.spec.unschedulable ?? false) },
  columns: [
    nameColumn(),
    column("Status", nodeStatusText, { description: "What the cluster believes of the node." }),
    column("Roles", nodeRoles, { description: "The roles that its labels give it." }),
    ageColumn(),
    column("Version", (node) => node.status.nodeInfo?.kubeletVersion ?? "", {
      description: "Version of its kubelet.",
    }),
    column("Internal-IP", (node) => address(node, "InternalIP"), { wide: true }),
    column("External-IP", (node) => address(node, "ExternalIP"), { wide: true }),
    column("OS-Image", (node) => node.status.nodeInfo?.osImage || UNKNOWN, { wide: true }),
    column("Kernel-Version", kernelText, { wide: true }),
    column("Container-Runtime", (node) => node.status.nodeInfo?.containerRuntimeVersion || UNKNOWN, {
      wide: true,
    }),
  ],
  /** `allocatable` defaults to `capacity` (`SetDefaults_NodeStatus`). */
  defaults(input) {
    const node = withPodCidrs(input);
    const { capacity, allocatable } = node.status ?? {};
    if (capacity === undefined || allocatable !== undefined) return node;
    return { ...node, status: { ...node.status, allocatable: capacity } };
  },
  validate: (node) => [...validate(node), ...(lazyRules.ifLoaded?.node.validate(node) ?? [])],
  validateUpdate,
  validateStatusUpdate: validateUpdate,
});
