/** The editable fields of each kind. */
import { isBuiltInKey } from "../../../../../shared/kubernetes/built-in-keys";
import { isRecord, listIn } from "../../../../../shared/data/record";
import { decodeBase64, encodeBase64 } from "../../../../../shared/encoding/base64";
import {
  inGroup,
  listField,
  onlyIf,
  pairsField,
  rowsOf,
  scalarField,
  type FieldId,
  type FormField,
} from "./fields";
import { getAt, setAt, textAt } from "./object-path";
import type { Constraints } from "./validation";

const POD = "spec.template.spec";
const EFFECTS = ["NoSchedule", "PreferNoSchedule", "NoExecute"];
/** Kubernetes would replace an empty count with its default, such as one replica. */
const COUNT: Constraints = { format: "integer", isRequired: true };

export const containerNamesOf = (object: unknown): readonly string[] =>
  listIn(getAt(object, `${POD}.containers`)).map((container) => textAt(container, "name"));

function resourceField(
  id: FieldId,
  container: string,
  list: "requests" | "limits",
  type: "cpu" | "memory",
): FormField {
  const path = `${container}.resources.${list}`;
  const field = scalarField(id, `${path}.${type}`, { type }, { format: "quantity" });
  return { ...field, errorPaths: [...field.errorPaths, `${path}[${type}]`] };
}

const probeField = (id: FieldId, container: string, port: string): FormField =>
  listField(id, `${container}.${id}`, {
    columns: [
      { id: "path", path: "httpGet.path" },
      { id: "port", path: "httpGet.port", format: "integer-or-name" },
      { id: "periodSeconds", format: "integer" },
    ],
    newRow: ["/", port, "10"],
    isSingle: true,
    supports: (probe) => getAt(probe, "httpGet") !== undefined,
  });

const SPREAD = `${POD}.topologySpreadConstraints`;
const HOSTNAME = "kubernetes.io/hostname";

const spreadField: FormField = {
  id: "spread",
  control: { type: "select", options: ["", "ScheduleAnyway", "DoNotSchedule"] },
  errorPaths: [SPREAD],
  read(object) {
    const constraints = listIn(getAt(object, SPREAD));
    const isSimple =
      constraints.length < 2 && constraints.every((item) => textAt(item, "topologyKey") === HOSTNAME);
    return isSimple ? textAt(constraints[0], "whenUnsatisfiable") : undefined;
  },
  write(object, whenUnsatisfiable) {
    // Without `Honor`, the tainted masters would count as empty nodes and block a second pod on any worker.
    const fresh = {
      maxSkew: 1,
      topologyKey: HOSTNAME,
      nodeTaintsPolicy: "Honor",
      labelSelector: getAt(object, "spec.selector"),
    };
    const constraint = setAt(getAt(object, `${SPREAD}[0]`) ?? fresh, "whenUnsatisfiable", whenUnsatisfiable);
    return setAt(object, SPREAD, whenUnsatisfiable === "" ? undefined : [constraint]);
  },
};

const tolerationsField = listField("tolerations", `${POD}.tolerations`, {
  columns: [
    { id: "key" },
    { id: "value" },
    { id: "effect", options: ["", ...EFFECTS] },
    { id: "tolerationSeconds", format: "integer" },
  ],
  newRow: ["gpu", "", "", ""],
  complete(item, before) {
    const hasValue = textAt(item, "value") !== "";
    // An existing toleration keeps its operator, unless it gains or loses its value.
    const keepsOperator =
      Object.keys(isRecord(before) ? before : {}).length > 0 && hasValue === (textAt(before, "value") !== "");
    return keepsOperator ? item : setAt(item, "operator", hasValue ? "Equal" : "Exists");
  },
});

const rolloutField = (id: "maxSurge" | "maxUnavailable"): FormField =>
  onlyIf(
    (object) => textAt(object, "spec.strategy.type") === "RollingUpdate",
    scalarField(id, `spec.strategy.rollingUpdate.${id}`, { type: "text" }, { format: "integer-or-percent" }),
  );

export const replicasField = scalarField("replicas", "spec.replicas", { type: "count" }, COUNT);

function workloadFields(object: unknown, index: number): readonly FormField[] {
  const kind = textAt(object, "kind");
  const container = `${POD}.containers[${index}]`;
  const port = textAt(object, `${container}.ports[0].containerPort`) || "80";
  return [
    scalarField("image", `${container}.image`, { type: "image" }),
    ...(kind === "DaemonSet" ? [] : [replicasField]),
    resourceField("cpuRequest", container, "requests", "cpu"),
    resourceField("memoryRequest", container, "requests", "memory"),
    ...inGroup(
      "limits",
      resourceField("cpuLimit", container, "limits", "cpu"),
      resourceField("memoryLimit", container, "limits", "memory"),
      probeField("readinessProbe", container, port),
      probeField("livenessProbe", container, port),
    ),
    ...inGroup(
      "placement",
      pairsField("nodeSelector", `${POD}.nodeSelector`),
      tolerationsField,
      ...(kind === "DaemonSet" ? [] : [spreadField]),
    ),
    ...inGroup(
      "environment",
      listField("env", `${container}.env`, {
        columns: [{ id: "name", isRequired: true }, { id: "value" }],
        newRow: ["", ""],
        supports: (item) => getAt(item, "valueFrom") === undefined,
      }),
    ),
    ...(kind === "Deployment"
      ? inGroup("rollout", rolloutField("maxSurge"), rolloutField("maxUnavailable"))
      : []),
  ];
}

const SERVICE_TYPES = ["ClusterIP", "NodePort", "LoadBalancer"];

const serviceFields: readonly FormField[] = [
  onlyIf(
    (object) => SERVICE_TYPES.includes(textAt(object, "spec.type")),
    scalarField("type", "spec.type", { type: "select", options: SERVICE_TYPES }),
  ),
  pairsField("selector", "spec.selector"),
  listField("ports", "spec.ports", {
    columns: [
      { id: "port", format: "integer" },
      { id: "targetPort", format: "integer-or-name" },
      { id: "name" },
    ],
    newRow: ["", "", ""],
  }),
];

const HTTP_PATH = "http.paths[0]";

const ingressFields: readonly FormField[] = [
  listField("rules", "spec.rules", {
    columns: [
      { id: "host" },
      { id: "path", path: `${HTTP_PATH}.path` },
      { id: "service", path: `${HTTP_PATH}.backend.service.name` },
      { id: "port", path: `${HTTP_PATH}.backend.service.port.number`, format: "integer" },
    ],
    newRow: ["", "/", "", "80"],
    supports: (rule) =>
      listIn(getAt(rule, "http.paths")).length === 1 &&
      textAt(rule, `${HTTP_PATH}.backend.service.port.number`) !== "",
    complete: (rule) =>
      setAt(rule, `${HTTP_PATH}.pathType`, textAt(rule, `${HTTP_PATH}.pathType`) || "Prefix"),
  }),
  scalarField("ingressClass", "spec.ingressClassName"),
];

const hasOnlyLabels = (selector: unknown): boolean =>
  isRecord(selector) && selector["matchExpressions"] === undefined;
const hasOneRule = (policy: unknown): boolean => listIn(getAt(policy, "spec.ingress")).length === 1;

const FROM = "spec.ingress[0].from";

/** True if the rule allows all sources, or the pods with certain labels. */
function hasSimpleSource(policy: unknown): boolean {
  const [peer, ...others] = listIn(getAt(policy, FROM));
  const hasLabels =
    hasOnlyLabels(getAt(peer, "podSelector")) && getAt(peer, "podSelector.matchLabels") !== undefined;
  const isSimple = others.length === 0 && getAt(peer, "namespaceSelector") === undefined && hasLabels;
  return hasOneRule(policy) && (peer === undefined || isSimple);
}

const sourceLabelsField = pairsField("allowedPods", `${FROM}[0].podSelector.matchLabels`);

/** Without labels, the rule has no `from`, and allows all sources. */
const allowedPodsField: FormField = {
  ...sourceLabelsField,
  write(policy, value) {
    const after = sourceLabelsField.write(policy, value);
    return rowsOf(sourceLabelsField.read(after)).length === 0 ? setAt(policy, FROM, undefined) : after;
  },
};

const policyFields: readonly FormField[] = [
  onlyIf(
    (policy) => hasOnlyLabels(getAt(policy, "spec.podSelector")),
    pairsField("podSelector", "spec.podSelector.matchLabels"),
  ),
  onlyIf(hasSimpleSource, allowedPodsField),
  onlyIf(
    hasOneRule,
    listField("allowedPorts", "spec.ingress[0].ports", {
      columns: [{ id: "port", format: "integer-or-name" }],
      newRow: ["8080"],
    }),
  ),
];

const autoscalerFields: readonly FormField[] = [
  scalarField("minReplicas", "spec.minReplicas", { type: "count" }, COUNT),
  scalarField("maxReplicas", "spec.maxReplicas", { type: "count" }, COUNT),
  onlyIf(
    (object) =>
      textAt(object, "spec.metrics[0].resource.name") === "cpu" &&
      textAt(object, "spec.metrics[0].resource.target.type") === "Utilization",
    scalarField("cpuTarget", "spec.metrics[0].resource.target.averageUtilization", { type: "text" }, COUNT),
  ),
];

/** `minAvailable` and `maxUnavailable` are mutually exclusive, so setting one clears the other. */
function budgetField(id: FieldId, path: string, excludes: FieldId, otherPath: string): FormField {
  const field = scalarField(id, path, { type: "count" }, { format: "integer-or-percent" });
  return {
    ...field,
    excludes,
    write: (object, value) => field.write(value === "" ? object : setAt(object, otherPath, undefined), value),
  };
}

const dataField = pairsField("data", "data", true);

/** Shows a Secret's values decoded. Binary values do not round-trip, so they make the field read-only. */
const secretDataField: FormField = {
  ...dataField,
  id: "secretData",
  read(object) {
    const rows = rowsOf(dataField.read(object));
    const isText = rows.every(([, value = ""]) => encodeBase64(decodeBase64(value) ?? "") === value);
    return isText ? rows.map(([key = "", value = ""]) => [key, decodeBase64(value) ?? ""]) : undefined;
  },
  write: (object, value) =>
    dataField.write(
      object,
      rowsOf(value).map(([key = "", text = ""]) => [key, encodeBase64(text)]),
    ),
};

const labelsField = pairsField("labels", "metadata.labels");
const nodeLabelsField = pairsField("labels", "metadata.labels", false, isBuiltInKey);

const taintsField: FormField = {
  ...listField("taints", "spec.taints", {
    columns: [{ id: "key" }, { id: "value" }, { id: "effect", options: EFFECTS }],
    newRow: ["gpu", "yes", "NoSchedule"],
  }),
  // The API server reports taint errors under `metadata.taints`.
  errorPaths: ["metadata.taints", "spec.taints"],
};

/**
 * @param container the index of the container to edit in a workload
 * @returns no fields for a kind that can only be edited as YAML
 */
export function editFieldsOf(object: unknown, container = 0): readonly FormField[] {
  const group = textAt(object, "apiVersion").replace(/\/?v\d\w*$/, "");
  switch (`${group}/${textAt(object, "kind")}`) {
    case "apps/Deployment":
    case "apps/StatefulSet":
    case "apps/DaemonSet":
      return workloadFields(object, container);
    case "/Pod":
      return [labelsField];
    case "/Node":
      return [taintsField, nodeLabelsField];
    case "/Service":
      return serviceFields;
    case "/ConfigMap":
      return [dataField];
    case "/Secret":
      return [secretDataField];
    case "networking.k8s.io/Ingress":
      return ingressFields;
    case "networking.k8s.io/NetworkPolicy":
      return policyFields;
    case "autoscaling/HorizontalPodAutoscaler":
      return autoscalerFields;
    case "policy/PodDisruptionBudget":
      return [
        budgetField("minAvailable", "spec.minAvailable", "budgetMaxUnavailable", "spec.maxUnavailable"),
        budgetField("budgetMaxUnavailable", "spec.maxUnavailable", "minAvailable", "spec.minAvailable"),
      ];
    default:
      return [];
  }
}
