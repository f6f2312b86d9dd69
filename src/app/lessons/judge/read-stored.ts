/** Reads the properties of ServiceAccounts and Secrets. The scene lacks them, so kubectl fetches the objects. */
import { readJson } from "../../../shared/data/read-json";
import { at, isRecord, listIn, recordsIn, textIn, textsIn } from "../../../shared/data/record";
import { decodeBase64, encodeBase64 } from "../../../shared/encoding/base64";
import { type PolicyRule } from "../../../shared/kubernetes/policy-rules";
import { shellLine } from "../../../shared/text/shell-word";
import { successfulOutput } from "./command-result";
import type { Kind, ReadContext } from "./property-kind";
import { rightsText, type Grant } from "./rights";

type StoredObject = Record<string, unknown>;

interface Reference {
  readonly namespace: string;
  readonly name: string;
}

const RBAC_LINE = "kubectl get clusterroles,roles,clusterrolebindings,rolebindings -A -o json";
/** Templates come before the pods that copy them. */
const PLAIN_TEXT_LINE =
  "kubectl get configmaps,deployments,statefulsets,daemonsets,cronjobs,jobs,replicasets,replicationcontrollers," +
  "podtemplates,pods -A -o json";

const objectLine = (kind: string, { namespace, name }: Reference): string =>
  shellLine(["kubectl", "get", `${kind}/${name}`, "-n", namespace, "-o", "json", "--ignore-not-found"]);

/** Undefined while the command is pending, and if it fails. */
function itemsOf(line: string, { outputOf }: ReadContext): readonly StoredObject[] | undefined {
  const items = at(readJson(successfulOutput(line, outputOf) ?? ""), "items");
  return items === undefined ? undefined : recordsIn(items);
}

const metadataOf = (object: StoredObject, field: "name" | "namespace"): string =>
  textIn(object["metadata"], field);

function referenceOf(path: readonly string[]): Reference {
  const [name = "", namespace = "default"] = path.toReversed();
  return { namespace, name };
}

function isBound(binding: StoredObject, { namespace, name }: Reference): boolean {
  const groups = new Set([
    "system:authenticated",
    "system:serviceaccounts",
    `system:serviceaccounts:${namespace}`,
  ]);
  return recordsIn(binding["subjects"]).some((subject) => {
    const named = textIn(subject, "name");
    if (subject["kind"] === "Group") return groups.has(named);
    if (subject["kind"] === "User") return named === `system:serviceaccount:${namespace}:${name}`;
    return named === name && (textIn(subject, "namespace") || metadataOf(binding, "namespace")) === namespace;
  });
}

const ruleOf = (rule: StoredObject): PolicyRule => ({
  verbs: [...textsIn(rule["verbs"])],
  apiGroups: [...textsIn(rule["apiGroups"])],
  resources: [...textsIn(rule["resources"])],
  resourceNames: [...textsIn(rule["resourceNames"])],
  nonResourceURLs: [...textsIn(rule["nonResourceURLs"])],
});

const idOf = (object: unknown, namespace: string, name: string): string =>
  `${textIn(object, "kind")}/${textIn(object, "kind") === "Role" ? namespace : ""}/${name}`;

const roleIdOf = (binding: StoredObject): string =>
  idOf(binding["roleRef"], metadataOf(binding, "namespace"), textIn(binding["roleRef"], "name"));

const rulesById = (objects: readonly StoredObject[]): ReadonlyMap<string, unknown> =>
  new Map(
    objects.map((role) => [
      idOf(role, metadataOf(role, "namespace"), metadataOf(role, "name")),
      role["rules"],
    ]),
  );

function grantsOf(objects: readonly StoredObject[], account: Reference): readonly Grant[] {
  const rules = rulesById(objects);
  const seen = new Set<string>();
  return objects.flatMap((object) => {
    const namespace = metadataOf(object, "namespace");
    const role = roleIdOf(object);
    // A second binding of a role grants nothing new.
    if (!isBound(object, account) || seen.has(`${namespace}/${role}`)) return [];
    seen.add(`${namespace}/${role}`);
    const binding = `${textIn(object, "kind")}/${metadataOf(object, "name")}`;
    const roleName = `${textIn(object["roleRef"], "kind")}/${textIn(object["roleRef"], "name")}`;
    return recordsIn(rules.get(role)).map((rule) => ({
      rule: ruleOf(rule),
      namespace,
      binding,
      role: roleName,
    }));
  });
}

export const SERVICE_ACCOUNT: Kind<"serviceaccount", Reference> = {
  find: (_, name) => referenceOf(name.split("/")),
  exists(account, { outputOf }) {
    const output = successfulOutput(objectLine("serviceaccount", account), outputOf);
    return output === undefined ? undefined : isRecord(readJson(output));
  },
  read: {
    rights(account, context) {
      const objects = itemsOf(RBAC_LINE, context);
      return objects && rightsText(grantsOf(objects, account));
    },
  },
};

interface SecretKey extends Reference {
  readonly key: string;
}

/** The value in base64. Null if there is none, and undefined if the command is pending or has failed. */
function encodedValueOf(secret: SecretKey, { outputOf }: ReadContext): string | null | undefined {
  const output = successfulOutput(objectLine("secret", secret), outputOf);
  if (output === undefined) return undefined;
  const data = at(readJson(output), "data");
  return isRecord(data) && Object.hasOwn(data, secret.key) ? textIn(data, secret.key) : null;
}

/** The path of the first string that contains one of the texts. */
function fieldWith(value: unknown, texts: readonly string[], path: string): string | undefined {
  if (typeof value === "string") {
    const plain = path.startsWith(".binaryData.") ? (decodeBase64(value) ?? value) : value;
    return texts.some((text) => plain.includes(text)) ? path.slice(1) : undefined;
  }
  const children = isRecord(value)
    ? Object.entries(value).map(([key, child]) => [`.${key}`, child] as const)
    : listIn(value).map((child, i) => [`[${i}]`, child] as const);
  for (const [step, child] of children) {
    // This annotation repeats the whole manifest, with its field names.
    const found = step.endsWith("/last-applied-configuration")
      ? undefined
      : fieldWith(child, texts, path + step);
    if (found !== undefined) return found;
  }
  return undefined;
}

function firstCopy(objects: readonly StoredObject[], encoded: string): string {
  const value = decodeBase64(encoded)?.trim() ?? encoded;
  if (value === "") return "";
  const texts = [value, encoded, encodeBase64(value)];
  for (const object of objects) {
    const { data, binaryData, spec, template } = object;
    const metadata = {
      labels: at(object, "metadata.labels"),
      annotations: at(object, "metadata.annotations"),
    };
    const field = fieldWith({ data, binaryData, spec, template, metadata }, texts, "");
    if (field === undefined) continue;
    const name = `${metadataOf(object, "namespace")}/${metadataOf(object, "name")}`.replace(/^default\//, "");
    return `${textIn(object, "kind")} ${name} (${field})`.replaceAll(value, "••••");
  }
  return "";
}

/** No property reveals the value. */
export const SECRET: Kind<"secret", SecretKey> = {
  find(_, name) {
    const path = name.split("/");
    return { ...referenceOf(path.slice(0, -1)), key: path.at(-1) ?? "" };
  },
  exists(secret, context) {
    const encoded = encodedValueOf(secret, context);
    return encoded === undefined ? undefined : encoded !== null;
  },
  read: {
    length(secret, context) {
      const encoded = encodedValueOf(secret, context);
      const value = typeof encoded === "string" ? decodeBase64(encoded) : undefined;
      return value === undefined ? undefined : Array.from(value).length;
    },
    copiedTo(secret, context) {
      const [encoded, objects] = [encodedValueOf(secret, context), itemsOf(PLAIN_TEXT_LINE, context)];
      return typeof encoded === "string" && objects ? firstCopy(objects, encoded) : undefined;
    },
  },
};
