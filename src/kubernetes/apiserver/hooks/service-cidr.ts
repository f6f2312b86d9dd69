/** The default ServiceCIDR (`pkg/controlplane/controller/defaultservicecidr`). */
import { ok } from "../../../shared/result";
import { DEFAULT_SERVICE_CIDR, SERVICE_CIDR_FINALIZER, serviceCidrs } from "../../api/kinds/service-address";
import { formatTime } from "../../../shared/time/time";
import type { ApiObject } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import { trackAs } from "../registry/manage";
import { ownScope, type Scope } from "../registry/scope";
import { changeObject } from "../registry/update";
import type { Server } from "../server";
import { ensure } from "./bootstrap";

/** Creates the ServiceCIDR and marks it Ready; false on failure. */
export function* ensureServiceCidr(server: Server): Task<boolean> {
  const known = server.caches.find(serviceCidrs, "", DEFAULT_SERVICE_CIDR);
  if (known?.status.conditions !== undefined) return true;
  const object: ApiObject & { spec: object } = {
    apiVersion: serviceCidrs.apiVersion,
    kind: serviceCidrs.kind,
    metadata: { name: DEFAULT_SERVICE_CIDR, finalizers: [SERVICE_CIDR_FINALIZER] },
    spec: { cidrs: [server.services.cidr] },
  };
  if (!(yield* ensure(server, { def: serviceCidrs, object }))) return false;
  const base = ownScope(server, serviceCidrs, "update", "", DEFAULT_SERVICE_CIDR);
  const scope: Scope = { ...base, subresource: "status" };
  const ready = {
    type: "Ready",
    status: "True",
    reason: "",
    message: "Kubernetes default Service CIDR is ready",
    lastTransitionTime: formatTime(server.process.wallTime),
  };
  const change = (existing: ApiObject) => ok({ ...existing, status: { conditions: [ready] } });
  return (yield* changeObject(server, scope, change, trackAs("status"))).ok;
}
