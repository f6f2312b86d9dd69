/**
 * Server-side apply (apiserver `pkg/endpoints/handlers/patch.go` applyPatcher).
 */
import { isRecord } from "../../../shared/data/record";
import { err, ok, type Result } from "../../../shared/result";
import { applyConfiguration } from "../../api/fields/apply";
import { isTrue } from "../../api/requests/request-info";
import { shapeOf } from "../../api/schema/shapes";
import { badRequest, conflict } from "../../api/requests/status";
import { formatTime } from "../../../shared/time/time";
import type { ApiObject, Status } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import { accessDenied } from "../auth/authorizer";
import type { Server } from "../server";
import { checkName, readObject } from "./body";
import { createObject } from "./create";
import { asManaged, atVersions, managerOf, resetBy } from "./manage";
import { groupResource, type Scope } from "./scope";
import { changeObject, type Change, type Updated } from "./update";

/** Limits retries when other clients keep creating and deleting the object. */
const TRIES = 5;

/** Handles an apply patch: creates the object, or updates the specified fields. */
export function* applyObject(
  server: Server,
  requestScope: Scope,
  body: unknown,
): Task<Result<Updated, Status>> {
  const scope: Scope = { ...requestScope, applies: true };
  const config = readConfiguration(scope.def, body);
  if (!config.ok) return config;
  const change: Change = (existing) => applied(server, scope, config.value, existing);
  for (let tries = 1; ; tries++) {
    const changed = yield* changeObject(server, scope, change, asManaged);
    if (changed.ok) return ok({ object: changed.value.object, created: false });
    if (changed.error.code !== 404 || scope.subresource !== "") return changed;
    const created = yield* createApplied(server, scope, config.value);
    if (created.ok) return ok({ object: created.value, created: true });
    if (created.error.reason !== "AlreadyExists" || tries >= TRIES) return created;
  }
}

/** Parses an apply configuration without checking it against the schema. */
export function readConfiguration(
  def: { readonly apiVersion: string; readonly kind: string },
  body: unknown,
): Result<ApiObject, Status> {
  if (!isRecord(body)) {
    const type = Array.isArray(body) ? "array" : typeof body;
    const text =
      "error decoding YAML: error unmarshaling JSON: while decoding JSON: " +
      `json: cannot unmarshal ${type} into Go value of type map[string]interface {}`;
    return err(badRequest(text));
  }
  const { apiVersion = "", kind = "" } = body as { apiVersion?: unknown; kind?: unknown };
  if (kind !== def.kind || apiVersion !== def.apiVersion) {
    const wanted = `${groupVersion(def.apiVersion)}, Kind=${def.kind}`;
    const gvk = `${groupVersion(String(apiVersion))}, Kind=${String(kind)}`;
    return err(badRequest(`invalid object type: expected ${wanted}, got ${gvk}`));
  }
  const { metadata } = body;
  if (metadata !== undefined && !isRecord(metadata)) {
    return err(badRequest("metadata of the applied configuration is no object"));
  }
  return ok({ ...body, apiVersion: def.apiVersion, kind: def.kind, metadata: metadata ?? {} });
}

/** Formats a group version like Go, with an empty name for the core group. */
function groupVersion(apiVersion: string): string {
  return apiVersion.includes("/") ? apiVersion : `/${apiVersion}`;
}

/** Merges the configuration into the live object, and returns the result in the hub version. */
export function applied(
  server: Server,
  scope: Scope,
  config: ApiObject,
  existing: ApiObject | undefined,
  subresource = scope.subresource,
): Result<ApiObject, Status> {
  const { def, hub, query } = scope;
  const toDef = (object: ApiObject) => (def === hub ? object : (def.conversion?.fromHub(object) ?? object));
  const toHub = (object: ApiObject) => (def === hub ? object : (def.conversion?.toHub(object) ?? object));
  const current = existing === undefined ? undefined : toDef(existing);
  const result = applyConfiguration({
    live: current,
    config,
    shape: def.custom?.shape ?? shapeOf(def.apiVersion, def.kind),
    manager: managerOf(scope, subresource, "Apply"),
    force: isTrue(query["force"]),
    reset: resetBy(scope, subresource),
    atVersion(before, after) {
      return atVersions(scope, before === undefined ? undefined : toHub(before), toHub(after));
    },
    time: formatTime(server.process.wallTime),
  });
  if (!result.ok) return result;
  if (result.value === current && existing !== undefined) return ok(existing);
  const read = readObject(scope, result.value, current);
  if (!read.ok) return read;
  const misnamed = checkName(read.value, scope.name);
  return misnamed === undefined ? read : err(misnamed);
}

function* createApplied(server: Server, scope: Scope, config: ApiObject): Task<Result<ApiObject, Status>> {
  const denied = mayCreate(server, scope);
  if (denied !== undefined) return err(denied);
  const made = applied(server, scope, config, undefined);
  if (!made.ok) return made;
  const { uid = "" } = config.metadata;
  if (uid !== "") {
    const why = `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`;
    return err(conflict(groupResource(scope), scope.name, why));
  }
  const { resourceVersion: _any, ...metadata } = made.value.metadata;
  const object = { ...made.value, metadata };
  // The object has already been converted to the hub version.
  const onHub: Scope = { ...scope, verb: "create", def: scope.hub };
  return yield* createObject(server, onHub, object, asManaged);
}

/** Creating an object through apply also requires the `create` verb. */
function mayCreate({ authorizer }: Server, scope: Scope): Status | undefined {
  const { user, def, namespace, name, subresource } = scope;
  const { group, resource } = def;
  const attrs = {
    user,
    verb: "create",
    isResource: true,
    path: "",
    group,
    resource,
    subresource,
    namespace,
    name,
    fieldSelector: "",
  };
  const decision = authorizer.authorize(attrs);
  return decision.allowed ? undefined : accessDenied(attrs, decision.reason);
}
