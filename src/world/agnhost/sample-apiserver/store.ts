/** Kinds and storage of kubernetes/sample-apiserver. */
import { newId } from "../../kit/responses";
import {
  formatTime,
  isApiObject,
  joinKey,
  parseLabelSelector,
  refusals,
  required,
  type ApiObject,
  type ApiRequest,
  type RequestInfo,
} from "../../kit/api";
import type { Process } from "../../kit/kernel";
import { applyMergePatch, at, compareText, isRecord, textIn, textsIn } from "../../kit/shared";

export const GROUP = "wardle.example.com";
export const VERSION = "v1alpha1";
const apiVersion = `${GROUP}/${VERSION}`;
const verbs = ["create", "delete", "get", "list", "patch", "update"];
const MERGE = ["application/merge-patch+json", "application/strategic-merge-patch+json"];

const KINDS = [
  { name: "fischers", singularName: "fischer", namespaced: false, kind: "Fischer", verbs },
  { name: "flunders", singularName: "flunder", namespaced: true, kind: "Flunder", verbs },
];

export const RESOURCES = {
  kind: "APIResourceList",
  apiVersion: "v1",
  groupVersion: apiVersion,
  resources: KINDS,
};

/** Drops fields that the Go types do not have, and applies defaults. */
function contentOf(kind: string, body: unknown): object {
  const disallowedFlunders = textsIn(at(body, "disallowedFlunders"));
  if (kind === "Fischer") return disallowedFlunders.length > 0 ? { disallowedFlunders } : {};
  const reference = textIn(at(body, "spec"), "reference");
  const referenceType = textIn(at(body, "spec"), "referenceType") || "Flunder";
  const isKnown = reference !== "" && KINDS.some((one) => one.kind === referenceType);
  return { spec: isKnown ? { reference, referenceType } : {}, status: {} };
}

function tableOf(items: readonly ApiObject[]): object {
  const columnDefinitions = [
    { name: "Name", type: "string", format: "name", priority: 0 },
    { name: "Created At", type: "date", format: "", priority: 0 },
  ];
  const rows = items.map((object) => ({
    cells: [object.metadata.name, object.metadata.creationTimestamp],
    object,
  }));
  return { kind: "Table", apiVersion: "meta.k8s.io/v1", metadata: {}, columnDefinitions, rows };
}

export class Store {
  readonly #process: Process;
  readonly #objects = new Map<string, ApiObject>();
  #revision = 1;

  constructor(process: Process) {
    this.#process = process;
  }

  /** Returns the response body: an object, list, table or Status. */
  handle(info: RequestInfo, { body, headers, query }: ApiRequest): object {
    const { verb, resource, namespace, nameInPath: name } = info;
    const { kind } = KINDS.find((one) => one.name === resource) ?? {};
    if (kind === undefined || info.subresource !== "") return refusals.pathNotFound();
    if (!verbs.includes(verb)) return refusals.methodNotSupported(info, verb);
    const isTable = (headers["accept"] ?? "").includes("as=Table");
    if (verb === "create") return this.#write(info, kind, body, undefined);
    if (verb === "list") {
      const selector = parseLabelSelector(query["labelSelector"] ?? "");
      const items = this.#all(kind).filter(
        ({ metadata }) =>
          ["", metadata.namespace].includes(namespace) &&
          ["", metadata.name].includes(info.name) &&
          selector.matches(metadata.labels),
      );
      const metadata = { resourceVersion: String(this.#revision) };
      return isTable ? tableOf(items) : { kind: `${kind}List`, apiVersion, metadata, items };
    }
    const key = `${kind}/${joinKey(namespace, name)}`;
    const old = this.#objects.get(key);
    if (old === undefined) return refusals.notFound(info, name);
    if (verb === "get") return isTable ? tableOf([old]) : old;
    if (verb === "update") return this.#write(info, kind, body, old);
    if (verb === "patch")
      return MERGE.includes(headers["content-type"] ?? "")
        ? this.#write(info, kind, applyMergePatch(old, body), old)
        : refusals.unsupportedMediaType(MERGE);
    if (query["dryRun"] === undefined && at(body, "dryRun") === undefined) this.#objects.delete(key);
    return refusals.success({ name, group: GROUP, kind: resource });
  }

  #all(kind: string): ApiObject[] {
    const sorted = [...this.#objects].toSorted(([a], [b]) => compareText(a, b));
    return sorted.map(([, object]) => object).filter((object) => object.kind === kind);
  }

  #write(info: RequestInfo, kind: string, body: unknown, old: ApiObject | undefined): object {
    if (!isApiObject(body) || !isRecord(body.metadata)) return refusals.badRequest("the body is no object");
    const { name = "", labels, annotations, resourceVersion } = body.metadata;
    if (name === "")
      return refusals.invalid(GROUP, kind, "", [required("metadata.name", "name is required")]);
    if (old !== undefined && name !== old.metadata.name)
      return refusals.badRequest(
        `the name of the object (${name}) does not match the name on the URL (${info.name})`,
      );
    const isBanned = this.#all("Fischer").some((one) =>
      textsIn(at(one, "disallowedFlunders")).includes(name),
    );
    if (kind === "Flunder" && isBanned)
      return refusals.forbidden(info, name, "this name may not be used, please change the resource name");
    const key = `${kind}/${joinKey(info.namespace, name)}`;
    if (old === undefined && this.#objects.has(key)) return refusals.alreadyExists(info, name);
    if (old !== undefined && resourceVersion !== old.metadata.resourceVersion)
      return refusals.conflict(info, name);
    const metadata = {
      name,
      ...(info.namespace !== "" && { namespace: info.namespace }),
      uid: old?.metadata.uid ?? newId(this.#process, "wardle"),
      resourceVersion: String(++this.#revision),
      creationTimestamp: old?.metadata.creationTimestamp ?? formatTime(this.#process.wallTime),
      ...(labels && { labels }),
      ...(annotations && { annotations }),
    };
    const object = { kind, apiVersion, metadata, ...contentOf(kind, body) };
    if (info.query["dryRun"] === undefined) this.#objects.set(key, object);
    return object;
  }
}
