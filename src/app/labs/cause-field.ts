/** Finds the field that a failure's message tells the student to check. */
import { podField } from "../../cluster/diagnosis/fields";
import type { Recorded } from "../../cluster/recorded";
import type { Problem } from "../../scene/model/problems";
import type { FieldToCheck } from "../../shared/contracts/request-trace";
import { own } from "../../shared/data/own";
import type { NamespacedName } from "../../shared/kubernetes/namespaced-name";
import type { Cause, ObjectName } from "./results";

type Table = { values(): Iterable<{ readonly metadata: Partial<NamespacedName> }> };

/** The runtime's error names the path at which it could not mount a volume. */
function failedMountPath(recorded: Recorded, problem: Problem): FieldToCheck | undefined {
  const { subject, message = "" } = problem;
  const pod = problem.key === "pods" && problem.values.cause === "start" && recorded.podByUid(subject.id);
  if (!pod) return undefined;
  for (const list of ["initContainers", "containers"] as const)
    for (const [index, { volumeMounts = [] }] of (pod.spec[list] ?? []).entries()) {
      const at = volumeMounts.findIndex(({ mountPath }) =>
        message.includes(`at "${mountPath.replace(/\/+$/, "")}"`),
      );
      if (at >= 0) return podField(recorded, pod, `${list}[${index}].volumeMounts[${at}].mountPath`);
    }
  return undefined;
}

function hasNamesake(recorded: Recorded, { kind, namespace, name }: FieldToCheck): boolean {
  const tables = {
    Service: recorded.services,
    Ingress: recorded.ingresses,
    HTTPRoute: recorded.httpRoutes,
    NetworkPolicy: recorded.networkPolicies,
    EndpointSlice: recorded.endpointSlices,
    Endpoints: recorded.services,
    Pod: recorded.pods,
    Deployment: recorded.deployments,
    StatefulSet: recorded.statefulSets,
    DaemonSet: recorded.daemonSets,
  };
  return [...(own<Table>(tables, kind)?.values() ?? [])].some(
    ({ metadata }) => metadata.name === name && metadata.namespace !== namespace,
  );
}

export function withField(recorded: Recorded, cause: Cause): Cause {
  const { trace, problems, finding } = cause;
  const check =
    (finding?.type === "command" ? finding.check : undefined) ??
    (cause.probe && cause.check) ??
    trace?.check ??
    cause.check ??
    (trace?.ok ? undefined : problems.map((one) => failedMountPath(recorded, one)).find(Boolean));
  if (check === undefined) return cause;
  const isPlain = check.namespace === "default" && !hasNamesake(recorded, check);
  return { ...cause, check: isPlain ? { ...check, namespace: "" } : check };
}

/** A student must not change a provided object, so none of its fields is the one to check. */
export function withoutProvidedField(
  recorded: Recorded,
  cause: Cause,
  isProvided: (object: ObjectName) => boolean,
): Cause {
  const { check, finding } = cause;
  const namespace = check?.namespace || "default";
  if (check === undefined || !isProvided({ ...check, namespace })) return cause;
  const isSelector = check.kind === "Service" && check.field === "spec.selector";
  const selector = isSelector && recorded.services.get(`${namespace}/${check.name}`)?.spec.selector;
  const labels = Object.entries(selector || {})
    .map((label) => label.join("="))
    .join();
  return {
    ...cause,
    check: undefined,
    finding: labels ? { type: "provided-selector", service: check.name, labels } : finding,
  };
}
