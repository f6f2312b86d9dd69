/** `configMapGenerator`, `secretGenerator` and their name suffix hashes (kustomize `api/hasher`). */
import { sha256 } from "../../../shared/encoding/digests";
import { resolvePath } from "../../../shared/text/path";
import { isRecord } from "../../../shared/data/record";
import { encodeBase64, utf8 } from "../../../shared/encoding/base64";
import { fail } from "../cli/failure";
import { compactJson } from "../print/json";
import { dictsOf, listOf, textsOf, type Folder } from "./kustomization";
import { idOf, isCalled, kindOf, member, nameOf, textOf, type Dict, type Resource } from "./resource";

/** Runs the generators. The `merge` and `replace` behaviors require an existing object. */
export function generate(files: Folder, folder: string, kustomization: Dict, all: Resource[]): void {
  const common = isRecord(kustomization["generatorOptions"]) ? kustomization["generatorOptions"] : {};
  for (const [field, kind] of [
    ["configMapGenerator", "ConfigMap"],
    ["secretGenerator", "Secret"],
  ] as const)
    for (const generator of dictsOf(kustomization, field))
      add(made(files, folder, generator, kind, common), generator, all);
}

function add(fresh: Resource, generator: Dict, all: Resource[]): void {
  const behavior = textOf(generator["behavior"]);
  const at = all.findIndex((r) => kindOf(r) === kindOf(fresh) && isCalled(r, nameOf(fresh)));
  const old = all[at];
  if (behavior !== "merge" && behavior !== "replace") {
    if (old !== undefined) throw fail(`may not add resource with an already registered id: ${idOf(fresh)}`);
    all.push(fresh);
    return;
  }
  if (old === undefined)
    throw fail(`merging from generator: id ${idOf(fresh)} does not exist; cannot merge or replace`);
  const metadata = { ...member(fresh.object, "metadata"), name: nameOf(old) };
  const data = {
    ...(behavior === "merge" ? member(old.object, "data") : {}),
    ...member(fresh.object, "data"),
  };
  all[at] = { ...old, hashed: fresh.hashed, object: { ...fresh.object, data, metadata } };
}

function made(files: Folder, folder: string, generator: Dict, kind: string, common: Dict): Resource {
  const own = isRecord(generator["options"]) ? generator["options"] : {};
  const values = valuesOf(files, folder, generator);
  const isSecret = kind === "Secret";
  const data = Object.fromEntries(values.map(([key, text]) => [key, isSecret ? encodeBase64(text) : text]));
  const labels = { ...textsOf(common, "labels"), ...textsOf(own, "labels") };
  const annotations = { ...textsOf(common, "annotations"), ...textsOf(own, "annotations") };
  const metadata: Dict = { name: textOf(generator["name"]) };
  if (textOf(generator["namespace"]) !== "") metadata["namespace"] = generator["namespace"];
  if (Object.keys(labels).length > 0) metadata["labels"] = labels;
  if (Object.keys(annotations).length > 0) metadata["annotations"] = annotations;
  const object: Dict = { apiVersion: "v1", kind, metadata };
  if (values.length > 0) object["data"] = data;
  if (isSecret) object["type"] = textOf(generator["type"]) || "Opaque";
  if ((own["immutable"] ?? common["immutable"]) === true) object["immutable"] = true;
  const plain = (own["disableNameSuffixHash"] ?? common["disableNameSuffixHash"]) === true;
  return { object, names: [], hashed: !plain };
}

function valuesOf(files: Folder, folder: string, generator: Dict): [string, string][] {
  const found = new Map<string, string>();
  const add = (key: string, text: string): void => {
    if (found.has(key)) throw fail(`cannot add key ${key}, another key by that name already exists`);
    found.set(key, text);
  };
  const sources = (what: string, items: readonly string[]): string =>
    `loading KV pairs: ${what} [${items.join(" ")}]: `;
  const read = (path: string, where: string): string => {
    const full = resolvePath(folder, path);
    const text = files.read(full);
    if (text !== undefined) return text;
    throw fail(`${where}evalsymlink failure on '${full}' : lstat ${full}: no such file or directory`);
  };
  const one = generator["env"] === undefined ? [] : [generator["env"]];
  const envs = [...listOf(generator, "envs"), ...one].map(String);
  for (const path of envs)
    for (const line of read(path, sources("env source files:", envs)).split("\n")) {
      const text = line.trimStart();
      if (text !== "" && !text.startsWith("#")) add(...pair(text.replace(/\r$/, "")));
    }
  const literals = listOf(generator, "literals").map(String);
  for (const text of literals) {
    if (!text.includes("="))
      throw fail(`${sources("literal sources", literals)}invalid literal source ${text}, expected key=value`);
    const [key, value] = pair(text);
    add(key, value.replace(/^(["'])(.*)\1$/s, "$2"));
  }
  const paths = listOf(generator, "files").map(String);
  for (const source of paths) {
    const path = source.slice(source.indexOf("=") + 1);
    const key = source.includes("=") ? source.slice(0, source.indexOf("=")) : path.replace(/^.*\//, "");
    add(key, read(path, sources("file sources:", paths)));
  }
  return [...found];
}

function pair(text: string): [string, string] {
  const at = text.indexOf("=");
  return at < 0 ? [text, ""] : [text.slice(0, at), text.slice(at + 1)];
}

const LETTERS: Readonly<Record<string, string>> = { "0": "g", "1": "h", "3": "k", a: "m", e: "t" };

/** Computes the content hash suffix of a ConfigMap or Secret. kustomize hashes with an empty name. */
export function hashOf(object: Readonly<Dict>, name = ""): string {
  const hashInput: Dict = { kind: object["kind"], name, data: object["data"] ?? "" };
  if (hashInput["kind"] === "Secret") hashInput["type"] = object["type"] ?? "";
  for (const field of ["binaryData", "stringData"])
    if (isRecord(object[field])) hashInput[field] = object[field];
  return sha256(utf8(compactJson(hashInput)))
    .slice(0, 10)
    .replace(/[013ae]/g, (digit) => LETTERS[digit] ?? digit);
}
