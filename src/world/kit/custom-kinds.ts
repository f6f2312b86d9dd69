/** Helpers for programs that use custom resources. */
import { customResourceDefinitions, defineResource, type ApiObject, type ResourceDefinition } from "./api";
import { Informer, type RestClient } from "./client";
import { SECOND, type Task } from "./kernel";
import type { Custom } from "./operands";

export function definitionOf(
  apiVersion: string,
  kind: string,
  resource: string,
  namespaced = false,
): ResourceDefinition<Custom> {
  const [group = "", version = ""] = apiVersion.split("/");
  return defineResource<Custom>({ group, version, kind, resource, namespaced });
}

/** Starts an informer for a kind. */
export function follow<T extends ApiObject>(client: RestClient, def: ResourceDefinition<T>): Informer<T> {
  const informer = new Informer<T>(client, def);
  informer.start(client.process);
  return informer;
}

interface Shown {
  readonly shortNames?: readonly string[];
  readonly columns?: readonly { readonly name: string; readonly type: string; readonly jsonPath: string }[];
}

/** Creates a schemaless CRD, unless it already exists or creation is forbidden. */
export function* define(
  client: RestClient,
  def: ResourceDefinition<Custom>,
  { shortNames, columns }: Shown = {},
): Task {
  const { group, kind, resource: plural } = def;
  const version = {
    name: def.version,
    served: true,
    storage: true,
    subresources: { status: {} },
    schema: { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } },
    ...(columns && { additionalPrinterColumns: columns }),
  };
  const names = { kind, plural, ...(shortNames && { shortNames }) };
  const spec = { group, names, scope: def.namespaced ? "Namespaced" : "Cluster", versions: [version] };
  const { apiVersion } = customResourceDefinitions;
  const body = {
    apiVersion,
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.${group}` },
    spec,
  };
  for (; ; yield 2 * SECOND) {
    const made = yield* client.create(customResourceDefinitions, undefined, body);
    const code = made.ok ? 201 : (made.error.code ?? 0);
    if (code > 0 && code < 500) return;
  }
}
