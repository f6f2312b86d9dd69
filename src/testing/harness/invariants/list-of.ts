import type { ResourceDefinition } from "../../../kubernetes/api/resource";
import type { ApiObject } from "../../../kubernetes/api/types";
import { decode } from "../../../kubernetes/apiserver/storage/stored-value";
import type { Cluster } from "../../../cluster/cluster";
import { memberOf } from "../../../cluster/components/member-of";
import type { EtcdView } from "../../../kubernetes/etcd/view";

/** Lists the stored objects of a kind. Use it for kinds that have no table in `Recorded`. */
export function listOf<T extends ApiObject>(
  { kernel }: Cluster,
  { storagePrefix }: ResourceDefinition,
  namespace?: string,
): T[] {
  let newest: EtcdView | undefined;
  for (const host of kernel.network.hosts.values()) {
    const member = host.kind === "master" ? memberOf(host) : undefined;
    if (member !== undefined && member.revision > (newest?.revision ?? -1)) newest = member;
  }
  const prefix = namespace === undefined ? `${storagePrefix}/` : `${storagePrefix}/${namespace}/`;
  // All values under a kind's storage prefix are of that kind.
  return (newest?.list(prefix) ?? []).map((kv) => decode(kv.value, kv.modRevision) as T);
}
