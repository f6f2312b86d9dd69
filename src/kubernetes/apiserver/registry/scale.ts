/** The scale subresource (`pkg/registry/apps/deployment/storage/storage.go` ScaleREST). */
import { err, ok, type Result } from "../../../shared/result";
import { invalid as invalidField } from "../../api/field-error";
import type { ScaleAccess } from "../../api/resource";
import { conflict, invalid, pathNotFound } from "../../api/requests/status";
import type { ApiObject, ObjectMeta, Scale, Status } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import { lazyHandlers } from "../http/lazy-handlers";
import type { Server } from "../server";
import { isApply, makePatcher } from "./patch";
import { readOther } from "./body";
import { trackAs } from "./manage";
import { groupResource, type Scope } from "./scope";
import { changeObject } from "./update";

type Access = ScaleAccess<ApiObject>;

/** PATCH …/scale. */
export function* patchScale(
  server: Server,
  scope: Scope,
  contentType: string,
  body: unknown,
): Task<Result<Scale, Status>> {
  if (isApply(contentType)) return yield* lazyHandlers.get().applyScale(server, scope, body);
  const patcher = makePatcher(contentType, { apiVersion: "autoscaling/v1", kind: "Scale" }, body);
  if (!patcher.ok) return patcher;
  return yield* changeScale(server, scope, (scale) => {
    const patched = patcher.value(scale);
    return patched.ok ? (readOther(scope, SCALE, patched.value) as Result<Scale, Status>) : patched;
  });
}

export const SCALE = { apiVersion: "autoscaling/v1", kind: "Scale" };

export function* changeScale(
  server: Server,
  scope: Scope,
  change: (present: Scale) => Result<Scale, Status>,
): Task<Result<Scale, Status>> {
  const { scale: access } = scope.hub;
  if (access === undefined) return err(pathNotFound());
  const onObject: Scope = { ...scope, subresource: "", requestSubresource: "scale" };
  const changed = yield* changeObject(
    server,
    onObject,
    (existing) => {
      const present = scaleOf(access, existing);
      const wanted = change(present);
      if (!wanted.ok) return wanted;
      const { metadata, spec } = wanted.value;
      const requestedVersion = metadata?.resourceVersion ?? "";
      if (requestedVersion !== "" && requestedVersion !== existing.metadata.resourceVersion) {
        return err(conflict(groupResource(scope), scope.name));
      }
      const replicas = spec?.replicas ?? 0;
      if (!Number.isInteger(replicas) || replicas < 0) {
        const error = invalidField("spec.replicas", replicas, "must be greater than or equal to 0");
        return err(invalid("autoscaling", "Scale", scope.name, [error]));
      }
      return ok(access.withReplicas(existing, replicas));
    },
    trackAs("scale"),
  );
  return changed.ok ? ok(scaleOf(access, changed.value.object)) : changed;
}

export function scaleOf(access: Access, object: ApiObject): Scale & ApiObject {
  const from = object.metadata;
  const metadata: ObjectMeta = { name: from.name ?? "" };
  if (from.namespace !== undefined) metadata.namespace = from.namespace;
  if (from.uid !== undefined) metadata.uid = from.uid;
  if (from.resourceVersion !== undefined) metadata.resourceVersion = from.resourceVersion;
  if (from.creationTimestamp !== undefined) metadata.creationTimestamp = from.creationTimestamp;
  return {
    kind: "Scale",
    apiVersion: "autoscaling/v1",
    metadata,
    spec: { replicas: access.specReplicas(object) },
    status: { replicas: access.statusReplicas(object), selector: access.selector(object) },
  };
}
