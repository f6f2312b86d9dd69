/** Writes the kubectl command that reads a source, with the names of one run. */
import type { PodView } from "../../../scene/model/pods";
import type { FieldToCheck } from "../../../shared/contracts/request-trace";
import { shellLine } from "../../../shared/text/shell-word";
import type { ObjectName } from "../results";
import { LISTS, type Source } from "./sources";

/** `kubectl describe` omits these fields. */
const UNDESCRIBED_FIELD =
  /\b(?:pathType|publishNotReadyAddresses|lifecycle|defaultMode|mode|serviceName|schedulerName|dnsPolicy)\b/;

export interface Target {
  readonly object?: (ObjectName & Partial<Pick<FieldToCheck, "field">>) | undefined;
  readonly pod?: PodView | undefined;
}

/** @param key `NAME` or `NAMESPACE/NAME` */
export function objectOf(kind: string, key: string): ObjectName {
  const [name = "", namespace = "default"] = key.split("/").toReversed();
  return { kind, namespace, name };
}

export const kubectl = (words: readonly string[], namespace = ""): string =>
  shellLine(["kubectl", ...words, ...(namespace === "" || namespace === "default" ? [] : ["-n", namespace])]);

export function list(source: keyof typeof LISTS, namespace?: string): string {
  const words = LISTS[source].split(" ");
  const hasScope = words.includes("-n") || words.includes("--all-namespaces");
  return kubectl(words, hasScope ? "" : namespace);
}

export function describe(target: NonNullable<Target["object"]>, asYaml = false): string {
  const { kind, namespace, name, field = "" } = target;
  if (kind === "Machine") return list("nodes");
  const object = [kind.toLowerCase(), name];
  // The description of a role lists every combination of its rules' verbs and resources.
  const needsYaml = asYaml || kind.endsWith("Role") || UNDESCRIBED_FIELD.test(field);
  return kubectl(needsYaml ? ["get", ...object, "-o", "yaml"] : ["describe", ...object], namespace);
}

function logOf({ name, namespace, containers }: PodView): string {
  const container = containers.find(({ ready, restarts }) => !ready && restarts > 0) ?? containers[0];
  const choice = container && containers.length > 1 ? ["-c", container.name] : [];
  // A terminated container's log is still the current one.
  const hasRestarted = container && container.restarts > 0 && !container.state.startsWith("Terminated");
  return kubectl(["logs", name, ...choice, ...(hasRestarted ? ["--previous"] : [])], namespace);
}

/** @returns undefined if the source needs a pod or an object, and the run has neither */
export function commandOf(source: Source, { object, pod }: Target): string | undefined {
  if (source !== "pod" && source !== "log" && source !== "object" && source !== "manifest")
    return list(source, (pod ?? object)?.namespace);
  if (pod && source === "log") return logOf(pod);
  const prefersObject =
    source === "object" || source === "manifest" || UNDESCRIBED_FIELD.test(object?.field ?? "");
  if (object && (prefersObject || !pod)) return describe(object, source === "manifest");
  return pod && describe({ kind: "Pod", namespace: pod.namespace, name: pod.name });
}
