/**
 * Enforces the Pod Security Standards selected by namespace labels (`plugin/pkg/admission/security/podsecurity`).
 * Few namespaces have them, so the checks load lazily.
 */
import { Lazy } from "../../../shared/lazy";
import { namespaces } from "../../api/kinds/namespace";
import { pods } from "../../api/kinds/pod";
import type { Labels } from "../../api/types";
import type { AdmissionAttributes, AdmissionEnvironment, AdmissionPlugin, Verdict } from "./plugin";

const PREFIX = "pod-security.kubernetes.io/";
/** Resources that contain a pod template. */
const WITH_TEMPLATE = new Set([
  "cronjobs",
  "daemonsets",
  "deployments",
  "jobs",
  "podtemplates",
  "replicasets",
  "replicationcontrollers",
  "statefulsets",
]);

/** Evaluates a write. `labels` are those of the pod's namespace, or the new labels of a namespace. */
export const podSecurityStandards = new Lazy<
  (attributes: AdmissionAttributes, environment: AdmissionEnvironment, labels: Labels) => Verdict
>("the Pod Security Standards");

export const podSecurity: AdmissionPlugin = {
  name: "PodSecurity",
  isValidating: true,
  handles(def, subresource, operation) {
    if (operation === "DELETE" || def.custom !== undefined) return false;
    if (def === pods) return ["", "ephemeralcontainers", "resize"].includes(subresource);
    return subresource === "" && (def === namespaces || WITH_TEMPLATE.has(def.resource));
  },
  admit(attributes, environment) {
    const { def, namespace, object, old } = attributes;
    const holder = def === namespaces ? object : environment.caches.find(namespaces, "", namespace);
    const labels = holder?.metadata.labels;
    if (!names(labels) && !(def === namespaces && names(old?.metadata.labels))) return undefined;
    return podSecurityStandards.get()(attributes, environment, labels ?? {});
  },
};

function names(labels: Labels | undefined): boolean {
  for (const key in labels) if (key.startsWith(PREFIX)) return true;
  return false;
}
