/** In-place resizing of a pod's containers (`pkg/registry/core/pod/strategy.go`, resize). */
import { err, ok, type Result } from "../../../shared/result";
import { invalid } from "../../api/requests/status";
import type { Pod, Status } from "../../api/types";
import { onlyResize, validatePodResize } from "../../api/validation/pod-resize";
import type { Task } from "../../../machine/kernel/task";
import type { Server } from "../server";
import type { Plan } from "./guaranteed-update";
import { chargeQuotas, isQuotaed } from "./quota";
import type { Scope } from "./scope";
import { updateAttributes } from "./update";

/** Plans a write to pods/NAME/resize, ignoring changes other than resources. */
export function* planResize(
  server: Server,
  scope: Scope,
  wanted: Pod,
  existing: Pod,
): Task<Result<Plan, Status>> {
  const { hub, name } = scope;
  const attributes = updateAttributes(scope, existing, wanted);
  const refused = yield* server.admission.admit(attributes);
  if (refused !== undefined) return err(refused);
  const object = hub.prepareForUpdate(onlyResize(attributes.object as Pod, existing), existing) as Pod;
  const errors = validatePodResize(object, existing);
  if (errors.length > 0) return err(invalid(hub.group, hub.kind, name, errors));
  if (isQuotaed(server, scope)) {
    const exceeded = yield* chargeQuotas.get()(server, scope, object, existing);
    if (exceeded !== undefined) return err(exceeded);
  }
  return ok({ act: "put", object, type: "update" });
}
