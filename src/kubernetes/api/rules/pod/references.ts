/** Validation of downward API references in environment variables and volume files. */
import { invalid, notSupported, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import { parseQuantity, quantityProblem } from "../../notation/quantity";
import type { Container } from "../../types";
import { isQualifiedName } from "../../validation/names";

type Source = NonNullable<NonNullable<Container["env"]>[number]["valueFrom"]>;

const OF_VARIABLES: readonly string[] = [
  "metadata.name",
  "metadata.namespace",
  "metadata.uid",
  "spec.nodeName",
  "spec.serviceAccountName",
  "status.hostIP",
  "status.hostIPs",
  "status.podIP",
  "status.podIPs",
];
const OF_FILES: readonly string[] = [
  "metadata.annotations",
  "metadata.labels",
  "metadata.name",
  "metadata.namespace",
  "metadata.uid",
];
/** Known field labels that neither environment variables nor volumes support. */
const OF_NEITHER: readonly string[] = ["spec.restartPolicy", "spec.schedulerName", "status.phase"];
const RESOURCES: readonly string[] = [
  "limits.cpu",
  "limits.ephemeral-storage",
  "limits.memory",
  "requests.cpu",
  "requests.ephemeral-storage",
  "requests.memory",
];
const BYTES = ["1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei"];

export type DownwardApiConsumer = "variable" | "file";

export function validateFieldRef(
  { apiVersion, fieldPath }: NonNullable<Source["fieldRef"]>,
  consumer: DownwardApiConsumer,
  field: string,
  errors: FieldError[],
): void {
  if (!apiVersion) {
    errors.push(required(`${field}.apiVersion`));
    return;
  }
  if (!fieldPath) {
    errors.push(required(`${field}.fieldPath`));
    return;
  }
  const problem = (text: string): void =>
    void errors.push(invalid(`${field}.fieldPath`, fieldPath, `error converting fieldPath: ${text}`));
  const [, path = "", subscript] = /^(.+?)\['(.*)'\]$/s.exec(fieldPath) ?? [];
  if (apiVersion !== "v1") problem(`unsupported pod version: ${apiVersion}`);
  else if (subscript !== undefined) {
    if (path !== "metadata.annotations" && path !== "metadata.labels") {
      problem(`field label does not support subscript: ${fieldPath}`);
      return;
    }
    const key = path === "metadata.labels" ? subscript : subscript.toLowerCase();
    for (const text of isQualifiedName(key)) errors.push(invalid(field, key, text));
  } else if (![...OF_VARIABLES, ...OF_FILES, ...OF_NEITHER, "spec.host"].includes(fieldPath)) {
    problem(`field label not supported: ${fieldPath}`);
  } else {
    const supported = consumer === "file" ? OF_FILES : OF_VARIABLES;
    // `spec.host` is the legacy name of `spec.nodeName`.
    const name = fieldPath === "spec.host" ? "spec.nodeName" : fieldPath;
    if (!supported.includes(name)) errors.push(notSupported(`${field}.fieldPath`, name, supported));
  }
}

export function validateResourceRef(
  { containerName, resource: named, divisor }: NonNullable<Source["resourceFieldRef"]>,
  consumer: DownwardApiConsumer,
  field: string,
  errors: FieldError[],
): void {
  const resource = named ?? "";
  const [, huge] = /^(?:limits|requests)\.(hugepages-)/.exec(resource) ?? [];
  if (consumer === "file" && !containerName) errors.push(required(`${field}.containerName`));
  else if (resource === "") errors.push(required(`${field}.resource`));
  else if (!RESOURCES.includes(resource) && huge === undefined) {
    errors.push(notSupported(`${field}.resource`, resource, RESOURCES));
  }
  if (divisor === undefined || quantityProblem(divisor) !== undefined || parseQuantity(divisor).nano === 0n) {
    return;
  }
  const kind = huge === undefined ? resource.slice(resource.indexOf(".") + 1) : "hugepages";
  if (kind === "cpu") {
    if (divisor === "1m" || divisor === "1") return;
    const text = "only divisor's values 1m and 1 are supported with the cpu resource";
    errors.push(invalid(`${field}.divisor`, resource, text));
  } else if (["memory", "ephemeral-storage", "hugepages"].includes(kind) && !BYTES.includes(divisor)) {
    const name = kind === "ephemeral-storage" ? "local ephemeral storage" : kind;
    const text = `only divisor's values ${BYTES.join(", ")} are supported with the ${name} resource`;
    errors.push(invalid(`${field}.divisor`, resource, text));
  }
}
