/** An Ingress that names an issuer gets a Certificate for each of its Secrets (cert-manager's ingress-shim). */
import { ingresses, isControlledBy, type Ingress, type ResourceDefinition } from "../kit/api";
import type { RestClient } from "../kit/client";
import type { Task } from "../kit/kernel";
import { ApiError, orRetry, ownedBy, patchObject } from "../kit/objects";

/** Leaves Certificates that the Ingress does not own unchanged. */
export function* syncIngress(client: RestClient, def: ResourceDefinition, ingress: Ingress): Task {
  const { namespace, annotations = {} } = ingress.metadata;
  const wide = annotations["cert-manager.io/cluster-issuer"];
  const issuer = wide ?? annotations["cert-manager.io/issuer"];
  const issuerRef = { group: def.group, kind: wide === undefined ? "Issuer" : "ClusterIssuer", name: issuer };
  const owner = { ...ingress, apiVersion: ingresses.apiVersion, kind: ingresses.kind };
  const listed = yield* client.list(def, namespace, { quiet: true });
  if (!listed.ok) throw new ApiError(listed.error.message);
  const known = new Map(listed.value.items.map((one) => [one.metadata.name ?? "", one]));
  const wanted = new Set<string>();
  for (const { secretName: name, hosts = [] } of ingress.spec?.tls ?? []) {
    if (issuer === undefined || name === undefined || hosts.length === 0 || wanted.has(name)) continue;
    wanted.add(name);
    const spec = {
      secretName: name,
      dnsNames: hosts,
      issuerRef,
      usages: ["digital signature", "key encipherment"],
    };
    const there = known.get(name);
    if (!there) orRetry(yield* client.create(def, namespace, ownedBy(owner, def, { name }, { spec })));
    else if (isControlledBy(there, ingress)) yield* patchObject(client, def, there, { spec });
  }
  for (const [name, one] of known)
    if (isControlledBy(one, ingress) && !wanted.has(name))
      orRetry(yield* client.delete(def, namespace, name));
}
