/** An Ingress that names an issuer gets a Certificate for each of its Secrets (cert-manager's ingress-shim). */
import { at } from "../../shared/record";
import { deepEqual, ingresses, type ApiObject, type Ingress, type ResourceDefinition } from "../kit/api";
import type { RestClient } from "../kit/client";
import type { Task } from "../kit/kernel";

interface Wanted {
  readonly metadata: ApiObject["metadata"] & { readonly name: string };
  readonly spec: object;
}

function certificatesOf({ metadata, spec }: Ingress): readonly Wanted[] {
  const { name, namespace, uid, annotations = {} } = metadata;
  const wide = annotations["cert-manager.io/cluster-issuer"];
  const issuer = wide ?? annotations["cert-manager.io/issuer"];
  const owner = {
    apiVersion: ingresses.apiVersion,
    kind: ingresses.kind,
    name,
    uid,
    controller: true,
    blockOwnerDeletion: true,
  };
  return (issuer === undefined ? [] : (spec?.tls ?? []))
    .filter(({ secretName, hosts = [] }) => secretName !== undefined && hosts.length > 0)
    .filter((one, i, all) => all.findIndex(({ secretName }) => secretName === one.secretName) === i)
    .map(({ secretName = "", hosts }) => ({
      metadata: { name: secretName, namespace, ownerReferences: [owner] },
      spec: {
        secretName,
        dnsNames: hosts,
        issuerRef: {
          group: "cert-manager.io",
          kind: wide === undefined ? "Issuer" : "ClusterIssuer",
          name: issuer,
        },
        usages: ["digital signature", "key encipherment"],
      },
    }));
}

/** A Certificate that somebody else has made stays as it is. */
export function* keepForIngresses(
  client: RestClient,
  def: ResourceDefinition,
  known: readonly ApiObject[],
): Task {
  const found = yield* client.list(ingresses, undefined);
  if (!found.ok) return;
  const all = found.value.items.flatMap(certificatesOf);
  for (const {
    metadata: { name = "", namespace, ownerReferences: [owner] = [] },
  } of known) {
    const isWanted = all.some(({ metadata }) => metadata.name === name && metadata.namespace === namespace);
    if (owner?.kind === ingresses.kind && !isWanted) yield* client.delete(def, namespace, name);
  }
  for (const wanted of all) {
    const { name, namespace, ownerReferences } = wanted.metadata;
    const there = known.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace);
    if (there === undefined)
      yield* client.create(def, namespace, { apiVersion: def.apiVersion, kind: def.kind, ...wanted });
    else if (
      there.metadata.ownerReferences?.[0]?.uid === ownerReferences?.[0]?.uid &&
      !deepEqual(at(there, "spec"), wanted.spec)
    )
      yield* client.patch(def, namespace, name, { type: "merge", body: { spec: wanted.spec } });
  }
}
