/** Updates name references when their targets are renamed (kustomize `namereference.go`). */
import { isRecord } from "../../../shared/data/record";
import {
  isCalled,
  isText,
  kindOf,
  member,
  nameOf,
  namespaceOf,
  textOf,
  type Dict,
  type Resource,
} from "./resource";

/** Name references as `[property, nested field, kind]`. Without a nested field, the property holds the name. */
const BY_MEMBER: readonly (readonly [string, string | undefined, string])[] = [
  ["configMapKeyRef", "name", "ConfigMap"],
  ["configMapRef", "name", "ConfigMap"],
  ["configMap", "name", "ConfigMap"],
  ["secretKeyRef", "name", "Secret"],
  ["secretRef", "name", "Secret"],
  ["secret", "name", "Secret"],
  ["secret", "secretName", "Secret"],
  ["imagePullSecrets", "name", "Secret"],
  ["tls", "secretName", "Secret"],
  ["persistentVolumeClaim", "claimName", "PersistentVolumeClaim"],
  ["service", "name", "Service"],
  ["serviceName", undefined, "Service"],
  ["serviceAccountName", undefined, "ServiceAccount"],
  ["serviceAccount", undefined, "ServiceAccount"],
  ["priorityClassName", undefined, "PriorityClass"],
  ["storageClassName", undefined, "StorageClass"],
  ["volumeName", undefined, "PersistentVolume"],
];
/** Reference fields that carry their own `kind`. */
const BY_KIND: ReadonlySet<string> = new Set(["roleRef", "scaleTargetRef", "subjects"]);

/** Rewrites references to renamed objects. */
export function followNames(all: readonly Resource[]): void {
  for (const resource of all) {
    const follow = (owner: Dict, field: string, kind: string): void => {
      const name = owner[field];
      if (!isText(name)) return;
      const found = resolveReference(all, kind, name, resource);
      if (found === undefined) return;
      owner[field] = nameOf(found);
      if (kind === "ServiceAccount" && "kind" in owner && namespaceOf(found) !== "")
        owner["namespace"] = namespaceOf(found);
    };
    walk(resource.object, follow);
  }
}

function resolveReference(
  all: readonly Resource[],
  kind: string,
  name: string,
  by: Resource,
): Resource | undefined {
  const called = all.filter((r) => kindOf(r) === kind && isCalled(r, name));
  const exact = called.filter((r) => nameOf(r) === name);
  const likely = exact.length > 0 ? exact : called;
  return likely.find((r) => namespaceOf(r) === namespaceOf(by)) ?? likely[0];
}

function walk(value: unknown, follow: (owner: Dict, field: string, kind: string) => void): void {
  if (Array.isArray(value)) for (const item of value) walk(item, follow);
  if (!isRecord(value)) return;
  for (const [key, inner] of Object.entries(value)) {
    for (const [name, field, kind] of BY_MEMBER) {
      if (name !== key) continue;
      if (field === undefined) follow(value, key, kind);
      else for (const owner of [inner].flat().filter(isRecord)) follow(owner, field, kind);
    }
    if (BY_KIND.has(key))
      for (const owner of [inner].flat().filter(isRecord)) follow(owner, "name", textOf(owner["kind"]));
    if (key !== "metadata" && key !== "data") walk(inner, follow);
  }
}

/** Moves `default` ServiceAccount subjects to the target namespace. */
export function moveSubjects({ object }: Resource, namespace: string): void {
  for (const subject of [object["subjects"] ?? []].flat().filter(isRecord))
    if (subject["kind"] === "ServiceAccount" && subject["name"] === "default")
      subject["namespace"] = namespace;
}

/** Returns the object's pod template, if any. */
export function templateOf(resource: Resource): Dict | undefined {
  const { spec } = resource.object as { spec?: Dict };
  if (!isRecord(spec)) return undefined;
  if (kindOf(resource) !== "CronJob") return isRecord(spec["template"]) ? spec["template"] : undefined;
  return member(member(member(spec, "jobTemplate"), "spec"), "template");
}
