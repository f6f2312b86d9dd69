/** The transformers that a kustomization applies to all its objects (kustomize `builtinpluginconsts`). */
import { isRecord } from "../../../shared/data/record";
import { fail } from "../cli/failure";
import { dictsOf, textsOf } from "./kustomization";
import { moveSubjects, templateOf } from "./references";
import {
  isCalled,
  isNamespaced,
  isText,
  kindOf,
  member,
  metadataOf,
  nameOf,
  rename,
  scalarText,
  textOf,
  type Dict,
  type Resource,
} from "./resource";

type Texts = Readonly<Record<string, string>>;

export function setNamespace(all: readonly Resource[], namespace: string): void {
  for (const resource of all) {
    if (kindOf(resource) === "Namespace") rename(resource, namespace);
    else if (isNamespaced(resource)) metadataOf(resource)["namespace"] = namespace;
    moveSubjects(resource, namespace);
  }
}

const KEEP_NAMES: ReadonlySet<string> = new Set(["Namespace", "CustomResourceDefinition", "APIService"]);

export function wrapNames(all: readonly Resource[], prefix: string, suffix: string): void {
  for (const resource of all)
    if (!KEEP_NAMES.has(kindOf(resource))) rename(resource, prefix + nameOf(resource) + suffix);
}

function put(owner: Dict, field: string, texts: Texts): void {
  Object.assign(member(owner, field), texts);
}

/** Kinds that require a selector. */
const SELECTED: ReadonlySet<string> = new Set(["Deployment", "ReplicaSet", "DaemonSet", "StatefulSet"]);

/** Applies `labels` and `commonLabels`. The latter also updates selectors. */
export function setLabels(all: readonly Resource[], kustomization: Dict): void {
  const common = textsOf(kustomization, "commonLabels");
  if (Object.keys(common).length > 0) for (const resource of all) label(resource, common, true, true);
  for (const entry of dictsOf(kustomization, "labels")) {
    const selectors = entry["includeSelectors"] === true;
    const templates = selectors || entry["includeTemplates"] === true;
    for (const resource of all) label(resource, textsOf(entry, "pairs"), selectors, templates);
  }
}

function label(resource: Resource, texts: Texts, selectors: boolean, templates: boolean): void {
  const kind = kindOf(resource);
  put(metadataOf(resource), "labels", texts);
  const template = templateOf(resource);
  const { spec } = resource.object;
  if (!isRecord(spec)) return;
  if (templates) {
    if (template !== undefined) put(member(template, "metadata"), "labels", texts);
    if (kind === "CronJob") put(member(member(spec, "jobTemplate"), "metadata"), "labels", texts);
    for (const claim of [spec["volumeClaimTemplates"] ?? []].flat().filter(isRecord))
      put(member(claim, "metadata"), "labels", texts);
  }
  if (!selectors) return;
  if (kind === "ReplicationController" || (kind === "Service" && spec["type"] !== "ExternalName"))
    put(spec, "selector", texts);
  else if (SELECTED.has(kind)) put(member(spec, "selector"), "matchLabels", texts);
  else widen(spec, texts);
  if (template !== undefined) widen(template["spec"], texts);
}

/** Adds the labels to existing nested selectors, such as those for affinity, topology spread and policies. */
function widen(value: unknown, texts: Texts): void {
  if (Array.isArray(value)) for (const item of value) widen(item, texts);
  if (!isRecord(value)) return;
  for (const [key, inner] of Object.entries(value)) {
    if (key === "matchLabels" && isRecord(inner)) Object.assign(inner, texts);
    else if (key !== "namespaceSelector") widen(inner, texts);
  }
}

export function setAnnotations(all: readonly Resource[], texts: Texts): void {
  if (Object.keys(texts).length === 0) return;
  for (const resource of all) {
    put(metadataOf(resource), "annotations", texts);
    const template = templateOf(resource);
    if (template !== undefined) put(member(template, "metadata"), "annotations", texts);
    const { spec } = resource.object;
    if (kindOf(resource) === "CronJob" && isRecord(spec))
      put(member(member(spec, "jobTemplate"), "metadata"), "annotations", texts);
  }
}

const SCALED = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"];

export function setReplicas(all: readonly Resource[], kustomization: Dict): void {
  for (const { name, count } of dictsOf(kustomization, "replicas")) {
    const found = all.filter((r) => SCALED.includes(kindOf(r)) && isCalled(r, textOf(name)));
    if (found.length === 0) {
      const kinds = SCALED.map((kind) => `${kind}.[noVer].[noGrp]`).join(" ");
      throw fail(
        `resource with name ${textOf(name)} does not match a config with the following GVK [${kinds}]`,
      );
    }
    for (const { object } of found) member(object, "spec")["replicas"] = count;
  }
}

/** Splits `registry/name:tag@digest` into the name and the tag or digest suffix. */
function splitImage(image: string): readonly [string, string] {
  const at = image.indexOf("@");
  const end = at < 0 ? image.length : at;
  const colon = image.lastIndexOf(":", end - 1);
  const name = colon > image.lastIndexOf("/", end) ? image.slice(0, colon) : image.slice(0, end);
  return [name, image.slice(name.length)];
}

export function setImages(all: readonly Resource[], kustomization: Dict): void {
  const images = dictsOf(kustomization, "images");
  if (images.length > 0) for (const { object } of all) changeImages(object, images);
}

function changeImages(value: unknown, images: readonly Dict[]): void {
  if (Array.isArray(value)) for (const item of value) changeImages(item, images);
  if (!isRecord(value)) return;
  for (const [key, inner] of Object.entries(value)) {
    if (key === "containers" || key === "initContainers")
      for (const container of [inner].flat().filter(isRecord))
        if (isText(container["image"])) container["image"] = images.reduce(changeImage, container["image"]);
    changeImages(inner, images);
  }
}

function changeImage(image: string, change: Dict): string {
  const [name, version] = splitImage(image);
  if (name !== change["name"]) return image;
  const { newName, newTag, digest } = change;
  const fresh = textOf(newName) || name;
  if (textOf(digest) !== "") return `${fresh}@${textOf(digest)}`;
  return newTag === undefined || newTag === "" ? fresh + version : `${fresh}:${scalarText(newTag)}`;
}
