/** Migrates objects from older API versions to the current ones. */
import { isRecord, recordsIn } from "../../../shared/data/record";
import type { ResourceDefinition } from "../resource";
import { shapeOf } from "../schema/shapes";
import { coerceToShape } from "./coerce";
import { findMigratableKind } from "./kinds";

type Fields = Readonly<Record<string, unknown>>;

/** Converts an object to the current API version; undefined for unknown kinds. */
export function modern(object: Fields): Fields | undefined {
  const def = findMigratableKind(object["apiVersion"], String(object["kind"]));
  const shape = def && shapeOf(def.apiVersion, def.kind);
  if (def === undefined || shape === undefined) return undefined;
  const made = coerceToShape({ ...object, ...renewed(def, object) }, shape);
  const kept = Object.entries(isRecord(made) ? made : {}).filter(([key]) => !RENEWED.has(key));
  return { apiVersion: def.apiVersion, kind: def.kind, ...Object.fromEntries(kept) };
}

/** Fields that are regenerated for each object, or that the source cluster set. */
const RENEWED: ReadonlySet<string> = new Set(["apiVersion", "kind", "status"]);

/** Updates a reference to the current apiVersion, so that controllers can resolve it. */
export function renewedRef(ref: Fields): Fields {
  const def = findMigratableKind(ref["apiVersion"], String(ref["kind"]));
  return def === undefined ? ref : { ...ref, apiVersion: def.apiVersion };
}

/** Converts the fields whose format has changed since older versions. */
export function renewed({ kind }: ResourceDefinition, { apiVersion, spec }: Fields): Fields {
  if (!isRecord(spec) || typeof apiVersion !== "string") return {};
  if (kind === "Ingress" && apiVersion.endsWith("beta1")) return { spec: newIngress(spec) };
  if (kind === "HorizontalPodAutoscaler") {
    const { scaleTargetRef: target } = spec;
    const scaled = isRecord(target) ? { ...spec, scaleTargetRef: renewedRef(target) } : spec;
    return { spec: apiVersion.endsWith("/v2beta1") ? newAutoscaler(scaled) : scaled };
  }
  if (!/^(?:apps|extensions)\/v1beta/.test(apiVersion) || "selector" in spec || !isRecord(spec["template"]))
    return {};
  const { metadata } = spec["template"];
  return { spec: { ...spec, selector: { matchLabels: isRecord(metadata) ? metadata["labels"] : {} } } };
}

function newBackend(backend: unknown): unknown {
  if (!isRecord(backend) || !("serviceName" in backend)) return backend;
  const { serviceName: name, servicePort: port } = backend;
  return { service: { name, port: typeof port === "number" ? { number: port } : { name: port } } };
}

function newIngress({ backend, rules, ...spec }: Fields): Fields {
  const newPath = (path: Fields): Fields => ({
    pathType: "ImplementationSpecific",
    ...path,
    backend: newBackend(path["backend"]),
  });
  return {
    ...spec,
    ...(backend === undefined ? {} : { defaultBackend: newBackend(backend) }),
    rules: recordsIn(rules).map((rule) => {
      const { http } = rule;
      return isRecord(http) ? { ...rule, http: { paths: recordsIn(http["paths"]).map(newPath) } } : rule;
    }),
  };
}

function newAutoscaler(spec: Fields): Fields {
  const metrics = recordsIn(spec["metrics"]).flatMap(({ type, resource }) => {
    if (type !== "Resource" || !isRecord(resource)) return [];
    const { name, targetAverageUtilization: share, targetAverageValue: amount } = resource;
    const target =
      share === undefined
        ? { type: "AverageValue", averageValue: amount }
        : { type: "Utilization", averageUtilization: share };
    return [{ type, resource: { name, target } }];
  });
  return { ...spec, metrics };
}
