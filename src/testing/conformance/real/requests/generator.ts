/**
 * Generates requests for every kind: an object's lifecycle, and each field added, invalidated, changed and dropped.
 */
import { parse } from "yaml";
import { resources } from "../../../../kubernetes/api/registry";
import type { HttpRequestSpec } from "../../../../cluster/commands";
import { shapeOf } from "../../../../kubernetes/api/schema/shapes";
import { differentValue, mutationsOf, walkValues, withEachField, withValue } from "./mutations";
import samplesText from "./samples.yaml?raw";

interface Body {
  readonly metadata?: object;
}

interface Sample {
  readonly apiVersion: string;
  readonly kind: string;
  /** A name with a dot is the only valid name for the object. */
  readonly name?: string;
  readonly smallest: Body;
  readonly rich?: Body;
}

interface RequestStep extends HttpRequestSpec {
  /** Seconds to wait for controllers before the next request. */
  readonly pause?: number;
}

export interface GeneratedRequest extends RequestStep {
  /** The case under test, e.g. `v1 Pod create spec.hostname`. */
  readonly subject: string;
  /** The mutation applied, e.g. `too long`. */
  readonly change: string;
}

/** A sample expanded to full objects, with their collection path. */
interface Kind {
  readonly label: string;
  readonly collection: string;
  readonly name: string;
  readonly richName: string;
  readonly rich: object;
  readonly smallest: (metadata?: object) => object;
}

const NAMESPACE = "api";
const DRY = "?dryRun=All";

function patch(path: string, type: string, body: unknown, query = ""): RequestStep {
  return { method: "PATCH", path: path + query, headers: { "content-type": `application/${type}` }, body };
}

function about(subject: string, requests: Readonly<Record<string, RequestStep>>): GeneratedRequest[] {
  return Object.entries(requests).map(([change, step]) => ({ subject, change, ...step }));
}

function kindOf({ apiVersion, kind, smallest, rich = smallest, name = "probe" }: Sample): Kind {
  const def = resources.find((one) => one.apiVersion === apiVersion && one.kind === kind);
  if (def === undefined) throw new Error(`${apiVersion} has no kind ${kind}`);
  const root = `/${def.group === "" ? "api" : "apis"}/${apiVersion}`;
  const richName = name.includes(".") ? name : `${name}-rich`;
  return {
    label: `${apiVersion} ${kind}`,
    collection: `${root}${def.namespaced ? `/namespaces/${NAMESPACE}` : ""}/${def.resource}`,
    name,
    richName,
    rich: { ...rich, metadata: { name: richName, ...rich.metadata } },
    smallest: (metadata) => ({ apiVersion, kind, ...smallest, metadata: { name, ...metadata } }),
  };
}

function* creations(
  sample: Sample,
  { label, collection, rich, smallest }: Kind,
): Generator<GeneratedRequest> {
  const { apiVersion, kind } = sample;
  const post: RequestStep = { method: "POST", path: collection + DRY };
  for (const [at, body] of withEachField(shapeOf(apiVersion, kind) ?? "any", smallest())) {
    yield { ...post, subject: `${label} add`, change: at.join("."), body };
  }
  for (const [at, value] of walkValues(rich)) {
    for (const [change, other] of Object.entries({ drop: undefined, ...mutationsOf(value) })) {
      const body = withValue({ apiVersion, kind, ...rich }, at, other);
      yield { ...post, subject: `${label} create ${at.join(".")}`, change, body };
    }
  }
}

function lifecycle({ label, collection, name, richName, smallest }: Kind): GeneratedRequest[] {
  const path = `${collection}/${name}`;
  const absent = `${collection}/absent`;
  const apply = (by: string, force = "false"): RequestStep =>
    patch(path, "apply-patch+yaml", smallest({ labels: { by } }), `?fieldManager=${by}&force=${force}`);
  return about(`${label} life`, {
    create: { method: "POST", path: collection, body: smallest() },
    "create again": { method: "POST", path: collection, body: smallest(), pause: 0.3 },
    get: { method: "GET", path },
    table: { method: "GET", path, headers: { accept: "application/json;as=Table;v=v1;g=meta.k8s.io" } },
    "strategic patch": patch(path, "strategic-merge-patch+json", { metadata: { labels: { a: "1" } } }),
    "merge patch": patch(path, "merge-patch+json", { metadata: { annotations: { b: "1" } } }),
    "json patch": patch(path, "json-patch+json", [{ op: "replace", path: "/metadata/labels/c", value: "1" }]),
    apply: apply("ann"),
    "apply with conflict": apply("bob"),
    "apply with force": apply("bob", "true"),
    "stale update": { method: "PUT", path: path + DRY, body: smallest({ resourceVersion: "1" }) },
    "update without version": { method: "PUT", path: path + DRY, body: smallest() },
    "update of none": { method: "PUT", path: absent + DRY, body: smallest({ name: "absent" }) },
    "unknown field selector": { method: "GET", path: `${collection}?fieldSelector=spec.nothing%3Da` },
    delete: { method: "DELETE", path, pause: name === richName ? 3 : 0 },
    "get of none": { method: "GET", path: absent },
  });
}

function* updates({ label, collection, richName, rich }: Kind): Generator<GeneratedRequest> {
  const path = `${collection}/${richName}`;
  yield* about(`${label} rich`, { create: { method: "POST", path: collection, body: rich, pause: 0.5 } });
  for (const [at, value] of walkValues(rich)) {
    const pointer = at.map((key) => `/${key.replaceAll("/", "~1")}`).join("");
    yield* about(`${label} update ${at.join(".")}`, {
      drop: patch(path, "json-patch+json", [{ op: "remove", path: pointer }], DRY),
      change: patch(
        path,
        "json-patch+json",
        [{ op: "replace", path: pointer, value: differentValue(value) }],
        DRY,
      ),
    });
  }
  yield* about(`${label} rich`, {
    release: patch(path, "merge-patch+json", { metadata: { finalizers: null } }),
    delete: { method: "DELETE", path },
  });
}

/** Yields all requests, to be sent in order. They delete the objects that they create. */
export function* generateRequests(): Generator<GeneratedRequest> {
  const samples: readonly Sample[] = parse(samplesText);
  const path = "/api/v1/namespaces";
  yield* about("namespace", {
    create: { method: "POST", path, body: { metadata: { name: NAMESPACE } }, pause: 3 },
  });
  for (const sample of samples) {
    const kind = kindOf(sample);
    yield* creations(sample, kind);
    // An APIService without a backend would break discovery for all clients.
    if (sample.kind === "APIService") continue;
    yield* lifecycle(kind);
    yield* updates(kind);
  }
  yield* about("namespace", { delete: { method: "DELETE", path: `${path}/${NAMESPACE}` } });
}
