/** Reading, replacing and applying the scale subresource. Loaded lazily, since the stage only patches it. */
import { isRecord } from "../../../shared/data/record";
import { err, ok, type Result } from "../../../shared/result";
import { ageColumn, column, nameColumn } from "../../api/columns";
import { defineResource } from "../../api/resource";
import { badRequest, pathNotFound } from "../../api/requests/status";
import type { ApiObject, Scale, Status } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { Server } from "../server";
import { applied, readConfiguration } from "./apply";
import { asManaged } from "./manage";
import { getObject } from "./read";
import { changeScale, SCALE, scaleOf } from "./scale";
import type { Scope } from "./scope";
import { changeObject } from "./update";

/** Defines the table output for Scale (`pkg/printers/internalversion/printers.go` printScale). */
export const scales = defineResource<Scale & ApiObject>({
  group: "autoscaling",
  version: "v1",
  kind: "Scale",
  resource: "scales",
  namespaced: true,
  columns: [
    nameColumn(),
    column("Desired", ({ spec }) => spec?.replicas ?? 0, { type: "integer" }),
    column("Available", ({ status }) => status?.replicas ?? 0, { type: "integer" }),
    ageColumn(),
  ],
});

/** GET …/scale. */
export function* getScale(server: Server, scope: Scope): Task<Result<Scale, Status>> {
  const { scale } = scope.hub;
  if (scale === undefined) return err(pathNotFound());
  const read = yield* getObject(server, scope);
  return read.ok ? ok(scaleOf(scale, read.value)) : read;
}

/** PUT …/scale. */
export function* updateScale(server: Server, scope: Scope, body: unknown): Task<Result<Scale, Status>> {
  return yield* changeScale(server, scope, () => {
    if (!isRecord(body)) return err(badRequest("the body of the request is no object"));
    return ok(body as unknown as Scale);
  });
}

/** Server-side apply of the replica count, the only field that this subresource writes. */
export function* applyScale(server: Server, scope: Scope, body: unknown): Task<Result<Scale, Status>> {
  const { def, hub } = scope;
  const { scale: access } = hub;
  if (access === undefined) return err(pathNotFound());
  const read = readConfiguration(SCALE, body);
  if (!read.ok) return read;
  const { metadata, spec } = read.value as Scale;
  if (metadata.name !== undefined && metadata.name !== scope.name) {
    const text = `the name of the object (${metadata.name}) does not match the name on the URL (${scope.name})`;
    return err(badRequest(text));
  }
  const { apiVersion, kind } = def;
  const config = { ...read.value, apiVersion, kind, spec } as ApiObject;
  const onObject: Scope = { ...scope, subresource: "", requestSubresource: "scale" };
  const change = (existing: ApiObject) => applied(server, onObject, config, existing, "scale");
  const changed = yield* changeObject(server, onObject, change, asManaged);
  return changed.ok ? ok(scaleOf(access, changed.value.object)) : changed;
}
