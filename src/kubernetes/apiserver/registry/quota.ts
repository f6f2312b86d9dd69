/** ResourceQuota admission. Few namespaces have quotas, so the implementation loads lazily. */
import { Lazy } from "../../../shared/lazy";
import { resourceQuotas } from "../../api/kinds/resource-quota";
import type { ApiObject, Status } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { Server } from "../server";
import type { Scope } from "./scope";

/** Charges the usage added by a create or update. Returns an error if a quota is exceeded. */
export const chargeQuotas = new Lazy<
  (server: Server, scope: Scope, object: ApiObject, old: ApiObject | undefined) => Task<Status | undefined>
>("the charges of quotas");

/** Fast check for whether the write's namespace has any quota. */
export function isQuotaed(server: Server, { hub, namespace }: Scope): boolean {
  if (!hub.namespaced) return false;
  for (const _quota of server.caches.of(resourceQuotas).inNamespace(namespace)) return true;
  return false;
}
