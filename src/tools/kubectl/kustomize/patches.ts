/** Strategic merge and JSON 6902 `patches`, including the deprecated fields (kustomize `PatchTransformer.go`). */
import { isBelow, resolvePath } from "../../../shared/text/path";
import { isRecord } from "../../../shared/data/record";
import { applyJsonPatch } from "../../../kubernetes/api/patch/json-patch";
import { listSchema, memberSchema, type MergeSchema } from "../../../shared/kubernetes/merge-schema";
import { mergeSchemaOf } from "../../../kubernetes/api/patch/merge-keys";
import { PatchError } from "../../../kubernetes/api/patch/patch-error";
import { applyStrategicMergePatch } from "../../../kubernetes/api/patch/strategic-merge-patch";
import { parseLabelSelector } from "../../../kubernetes/api/requests/selector";
import { readYaml, splitDocuments } from "../../../kubernetes/api/text/yaml";
import { fail } from "../cli/failure";
import { goQuote } from "../cli/quote";
import { toYaml } from "../print/yaml";
import { dictsOf, listOf, textsOf, type Folder } from "./kustomization";
import {
  groupOf,
  idOf,
  isCalled,
  isText,
  kindOf,
  metadataOf,
  namespaceOf,
  textOf,
  versionOf,
  type Dict,
  type Resource,
} from "./resource";

interface Patch {
  readonly text: string;
  readonly target: Dict | undefined;
}

/** Applies patches in upstream order, starting with `patchesStrategicMerge`. */
export function applyPatches(files: Folder, folder: string, kustomization: Dict, all: Resource[]): void {
  const read = (path: string, plugin: string, config: Dict): string => {
    const full = resolvePath(folder, path);
    const text = isBelow(full, folder) ? files.read(full) : undefined;
    if (text !== undefined) return text;
    const why = isBelow(full, folder)
      ? `evalsymlink failure on '${full}' : lstat ${full}: no such file or directory`
      : `security; file '${full}' is not in or below '${folder}'`;
    throw fail(
      `trouble configuring builtin ${plugin} with config: \`\n${toYaml(config)}\`: ` +
        `failed to get the patch file from path(${path}): ${why}`,
    );
  };
  const old = listOf(kustomization, "patchesStrategicMerge").map((entry): Patch => {
    const text = String(entry);
    const isInline = text.includes("\n");
    return { text: isInline ? text : read(text, "PatchTransformer", { path: text }), target: undefined };
  });
  const patches = [...dictsOf(kustomization, "patches"), ...dictsOf(kustomization, "patchesJson6902")].map(
    (entry): Patch => {
      const { patch, path, target } = entry;
      const text = isText(patch) ? patch : read(textOf(path), "PatchTransformer", entry);
      return { text, target: isRecord(target) ? target : undefined };
    },
  );
  for (const patch of [...old, ...patches]) apply(patch, all);
}

function apply({ text, target }: Patch, all: Resource[]): void {
  for (const document of splitDocuments(text)) {
    const read = readYaml(document);
    if (!read.ok) throw fail(`unable to parse SM or JSON patch from [${text}]`);
    const { value } = read;
    if (value === null || value === undefined) continue;
    if (Array.isArray(value)) {
      if (target === undefined) throw fail(`must specify a target for JSON patch [${text}]`);
      for (const resource of all.filter((r) => isTarget(r, target)))
        change(resource, () => applyJsonPatch(resource.object, value));
    } else if (isRecord(value))
      merge(value, target === undefined ? [named(value, all)] : all.filter((r) => isTarget(r, target)), all);
    else throw fail(`unable to parse SM or JSON patch from [${text}]`);
  }
}

/** Finds the target of a strategic merge patch from the patch's metadata. */
function named(patch: Dict, all: readonly Resource[]): Resource {
  const as: Resource = { object: { ...patch }, names: [], hashed: false };
  const name = textOf(metadataOf(as)["name"]);
  const found = all.filter(
    (r) =>
      kindOf(r) === kindOf(as) &&
      groupOf(r) === groupOf(as) &&
      isCalled(r, name) &&
      (namespaceOf(as) === "" || namespaceOf(as) === namespaceOf(r)),
  );
  const [only] = found;
  if (only !== undefined && found.length === 1) return only;
  const id = idOf(as);
  const why =
    found.length > 1
      ? `multiple matches for Id ${id}`
      : `no matches for Id ${id}; failed to find unique target for patch ${id}`;
  throw fail(`no resource matches strategic merge patch ${goQuote(id)}: ${why}`);
}

const fits = (pattern: unknown, value: string): boolean => {
  if (!isText(pattern) || pattern === "") return true;
  return /^[\w./-]*$/.test(pattern) && !/[.][*+?]/.test(pattern) ? pattern === value : wild(pattern, value);
};

/** Matches a target name pattern. Only the common regex subset of `.*` and alternation is supported. */
function wild(pattern: string, value: string): boolean {
  const plain = pattern.replace(/^\^?\(?/, "").replace(/\)?\$?$/, "");
  return plain.split("|").some((one) => {
    const parts = one.split(/\.[*+]/);
    let at = 0;
    return parts.every((part, i) => {
      const found = i === parts.length - 1 && i > 0 ? value.lastIndexOf(part) : value.indexOf(part, at);
      const isRight = found >= at && (i > 0 || found === 0);
      at = found + part.length;
      return isRight && (i < parts.length - 1 || at === value.length);
    });
  });
}

function isTarget(resource: Resource, target: Dict): boolean {
  const metadata = metadataOf(resource);
  const names = [textOf(metadata["name"]), ...resource.names];
  const selects = (field: string, values: Readonly<Record<string, string>>): boolean =>
    textOf(target[field]) === "" || parseLabelSelector(textOf(target[field])).matches(values);
  return (
    fits(target["group"], groupOf(resource)) &&
    fits(target["version"], versionOf(resource)) &&
    fits(target["kind"], kindOf(resource)) &&
    names.some((name) => fits(target["name"], name)) &&
    fits(target["namespace"], namespaceOf(resource)) &&
    selects("labelSelector", textsOf(metadata, "labels")) &&
    selects("annotationSelector", textsOf(metadata, "annotations"))
  );
}

function merge(patch: Dict, targets: readonly Resource[], all: Resource[]): void {
  const { apiVersion: _apiVersion, kind: _kind, metadata, ...rest } = patch;
  const { name: _name, namespace: _namespace, ...about } = isRecord(metadata) ? metadata : {};
  const body = Object.keys(about).length === 0 ? rest : { ...rest, metadata: about };
  for (const resource of targets) {
    if (patch["$patch"] === "delete") {
      all.splice(all.indexOf(resource), 1);
      continue;
    }
    const schema = mergeSchemaOf(textOf(resource.object["apiVersion"]), kindOf(resource));
    change(resource, () =>
      newFirst(resource.object, applyStrategicMergePatch(resource.object, body, schema), schema),
    );
  }
}

function change(resource: Resource, patched: () => unknown): void {
  try {
    // Deep-copy, or several objects could share values from one patch.
    resource.object = JSON.parse(JSON.stringify(patched())) as Dict;
  } catch (e) {
    if (e instanceof PatchError) throw fail(e.message);
    throw e;
  }
}

/** Unlike the API server, kustomize puts newly added items first in merged lists. */
function newFirst(before: unknown, after: unknown, schema: MergeSchema): unknown {
  if (Array.isArray(before) && Array.isArray(after)) {
    const { merge: merges, mergeKey, item } = listSchema(schema);
    if (!merges || mergeKey === undefined) return after;
    const keyOf = (value: unknown): unknown => (isRecord(value) ? value[mergeKey] : value);
    const old = new Map(before.map((value: unknown) => [keyOf(value), value]));
    const isNew = (value: unknown): boolean => !old.has(keyOf(value));
    const kept = after.filter((value) => !isNew(value));
    return [
      ...after.filter(isNew),
      ...kept.map((value: unknown) => newFirst(old.get(keyOf(value)), value, item)),
    ];
  }
  if (!isRecord(before) || !isRecord(after)) return after;
  return Object.fromEntries(
    Object.entries(after).map(([key, value]) => [
      key,
      newFirst(before[key], value, memberSchema(schema, key)),
    ]),
  );
}
