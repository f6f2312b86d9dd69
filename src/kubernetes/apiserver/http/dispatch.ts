/** Routes a resource request to its registry function (apiserver `pkg/endpoints/installer.go`). */
import { ok, type Result } from "../../../shared/result";
import type { ApiRequest, ApiResponse } from "../../../shared/http/http";
import { bindings } from "../../api/kinds/virtual";
import { pods } from "../../api/kinds/pod";
import { hubOf } from "../../api/registry";
import type { RequestInfo } from "../../api/requests/request-info";
import type { ResourceDefinition, Subresource, Verb } from "../../api/resource";
import {
  badRequest,
  methodNotSupported,
  kindNotFound,
  pathNotFound,
  serviceUnavailable,
  success,
} from "../../api/requests/status";
import type { ApiList, ApiObject, Binding, Status } from "../../api/types";
import type { Exchange } from "../../../machine/kernel/connection";
import type { Task } from "../../../machine/kernel/task";
import type { User } from "../auth/user";
import { bindPod } from "../registry/binding";
import { readOther } from "../registry/body";
import type { ConvertingStorage } from "../registry/conversion";
import { createObject } from "../registry/create";
import { deleteObject } from "../registry/delete";
import { readDeleteOptions } from "../registry/delete-options";
import type { WriteOutcome } from "../registry/guaranteed-update";
import { checkManagerOptions, managerOfAgent } from "../registry/manage";
import { isApply, patchObject } from "../registry/patch";
import { getObject, listObjects } from "../registry/read";
import { handleReview } from "../registry/reviews";
import { patchScale } from "../registry/scale";
import { checkWriteOptions } from "../registry/field-validation";
import type { Scope } from "../registry/scope";
import { requestToken } from "../registry/token-request";
import { updateObject, type Updated } from "../registry/update";
import { newNotes, warn, withWarnings } from "../registry/warnings";
import { watchObjects } from "../registry/watch";
import type { Server } from "../server";
import { checkAccept } from "./accept";
import { deferredFor } from "./deferred";
import { lazyHandlers } from "./lazy-handlers";
import {
  isPlain,
  presentationOf,
  presentList,
  presentObject,
  refusal,
  reply,
  type Presentation,
} from "./reply";

/** Built-in kinds whose DELETE returns the deleted object. */
const RETURN_DELETED = new Set(
  `CSIDriver CSINode DeviceClass PersistentVolume PersistentVolumeClaim Pod PodTemplate ResourceClaim
  ResourceClaimTemplate ResourceQuota ResourceSlice Service ServiceAccount StorageClass VolumeAttachment
  VolumeAttributesClass`.split(/\s+/),
);

/** Valid values of `includeObject`. */
const INCLUDED = new Set(["", "Metadata", "Object", "None"]);

/** The main resource, and subresources that take the whole object as their body. */
const OBJECT_SUBRESOURCES = new Set(["", "status", "finalize", "approval"]);

const NO_HEADERS: Readonly<Record<string, string>> = Object.freeze({});

interface Call {
  readonly server: Server;
  readonly scope: Scope;
  readonly request: ApiRequest;
  readonly exchange: Exchange;
  readonly shown: Presentation;
  /** Undefined if the kind has no conversion webhook. */
  readonly converting: ConvertingStorage | undefined;
  /** Extra response headers for a watch. */
  readonly streamHeaders: Readonly<Record<string, string>>;
}

/** Serves a resource request; undefined if a streaming response has started. */
export function* dispatch(
  server: Server,
  info: RequestInfo,
  user: User,
  request: ApiRequest,
  exchange: Exchange,
  streamHeaders: Readonly<Record<string, string>> = NO_HEADERS,
): Task<ApiResponse | undefined> {
  const named = server.served.find(info.group, info.version, info.resource);
  // The legacy `/api/v1/proxy/…` paths were removed; legacy `watch` paths still work.
  if (named === undefined || info.verb === "proxy")
    return refusal(kindNotFound(request.method, info, info.nameInPath));
  const hub = hubOf(named);
  const { conversion } = hub.custom ?? {};
  const def = conversion === undefined ? named : hub;
  const { context } = server.kernel;
  const scope: Scope = {
    user,
    verb: info.verb,
    def,
    hub,
    namespace: def.namespaced ? info.namespace : "",
    name: info.nameInPath,
    subresource: info.subresource,
    manager: info.query["fieldManager"] || managerOfAgent(request.headers["user-agent"]),
    userAgent: request.headers["user-agent"],
    sender: exchange.connection.client.pid,
    query: info.query,
    dryRun: info.query["dryRun"] === "All",
    quiet: context.quiet,
    story: context.story,
    notes: newNotes(request.duplicateFields),
  };
  const shown = presentationOf(def, hub, request.headers["accept"], info.query);
  const storage = conversion && new (lazyHandlers.get().Converting)(server, scope, conversion.stored);
  const serving = storage === undefined ? server : { ...server, storage };
  const call: Call = { server: serving, scope, request, exchange, shown, streamHeaders, converting: storage };
  const wrong = checkCall(call);
  const missing = deferredFor(server, scope, request.body);
  if (missing !== undefined) yield* missing;
  const serve = OBJECT_SUBRESOURCES.has(info.subresource) ? serveObject : serveSubresource;
  const apiResponse = wrong === undefined ? yield* serve(call) : refusal(wrong);
  if (apiResponse === undefined) return undefined;
  if (def.deprecation !== undefined) warn(scope, def.deprecation);
  return withWarnings(apiResponse, scope);
}

/** Validates a request before any storage access. */
function checkCall({ scope, request, shown }: Call): Status | undefined {
  const badOptions = checkOptions(scope, request);
  if (badOptions !== undefined) return badOptions;
  if (shown.table && !INCLUDED.has(shown.includeObject)) {
    return badRequest(`unrecognized includeObject value: ${JSON.stringify(shown.includeObject)}`);
  }
  if (!OBJECT_SUBRESOURCES.has(scope.subresource)) return undefined;
  return checkPath(scope) ?? checkAccept(request.headers["accept"], scope.verb);
}

const OPTIONS: Readonly<Partial<Record<string, string>>> = {
  create: "CreateOptions",
  update: "UpdateOptions",
  patch: "PatchOptions",
};

function checkOptions({ verb, query }: Scope, { headers }: ApiRequest): Status | undefined {
  const options = OPTIONS[verb];
  if (options === undefined) return undefined;
  return (
    checkWriteOptions(options, query) ??
    checkManagerOptions(query, options, verb === "patch" && isApply(headers["content-type"] ?? ""))
  );
}

function checkPath({ def, verb, namespace, name, subresource }: Scope): Status | undefined {
  if (subresource !== "") {
    const sub = def.subresources[subresource];
    if (sub === undefined) return pathNotFound();
    return sub.verbs.includes(verb as Verb) ? undefined : methodNotSupported(def, verb);
  }
  if (!def.verbs.includes(verb as Verb)) return methodNotSupported(def, verb);
  const onObject = name !== "" || verb === "create";
  if (def.namespaced && onObject && namespace === "") return pathNotFound();
  if (verb === "create" && def.custom?.accepts === false) {
    const text = "create not allowed while custom resource definition is terminating";
    return { ...methodNotSupported(def, verb), message: text };
  }
  return verb === "create" && name !== "" ? methodNotSupported(def, verb) : undefined;
}

function* serveObject(call: Call): Task<ApiResponse | undefined> {
  const { server, scope, request, converting } = call;
  const { body } = request;
  switch (scope.verb) {
    case "create":
      if (scope.def.virtual) return yield* serveVirtual(call);
      return showObject(call, yield* createObject(server, scope, body), 201);
    case "get": {
      const read = yield* scope.def.virtual
        ? lazyHandlers.get().componentStatus(server, scope)
        : getObject(server, scope);
      return showObject(call, read.ok && converting ? yield* converting.object(read.value) : read);
    }
    case "list":
      return yield* showList(
        call,
        yield* scope.def.virtual
          ? lazyHandlers.get().allComponentStatuses(server, scope)
          : listObjects(server, scope),
      );
    case "watch":
      return yield* serveWatch(call);
    case "update":
      return showUpdated(call, yield* updateObject(server, scope, body));
    case "patch": {
      const patched = yield* patchObject(server, scope, request.headers["content-type"] ?? "", body);
      return showUpdated(call, patched);
    }
    case "delete":
    case "deletecollection":
      return yield* serveDelete(call);
    default:
      return refusal(methodNotSupported(scope.def, scope.verb));
  }
}

function* serveVirtual({ server, scope, request }: Call): Task<ApiResponse> {
  const read = readOther(scope, scope.def, request.body);
  if (!read.ok) return refusal(read.error);
  const body = read.value;
  if (scope.def === (bindings as ResourceDefinition)) {
    const name = (body as Binding | undefined)?.metadata?.name ?? "";
    if (name === "") return refusal(badRequest("name must be provided"));
    const bound = yield* bindPod(server, { ...scope, def: pods, hub: pods, name }, body);
    return bound.ok ? reply(201, bound.value) : refusal(bound.error);
  }
  const reviewed = handleReview(server, scope, body);
  return reviewed.ok ? reply(201, reviewed.value) : refusal(reviewed.error);
}

function* serveWatch(call: Call): Task<ApiResponse | undefined> {
  const { server, scope, exchange, shown, streamHeaders, converting } = call;
  const present = isPlain(shown)
    ? undefined
    : (obj: ApiObject) => presentObject(shown, obj, server.process.wallTime);
  const relay = converting?.relay(exchange, present ?? ((obj) => obj));
  const begun = yield* watchObjects(
    server,
    scope,
    exchange,
    relay ? undefined : present,
    streamHeaders,
    relay,
  );
  return begun.ok ? undefined : refusal(begun.error);
}

function* serveDelete(call: Call): Task<ApiResponse> {
  const { server, request } = call;
  const options = readDeleteOptions(call.scope, request);
  if (!options.ok) return refusal(options.error);
  const scope = { ...call.scope, dryRun: options.value.dryRun?.includes("All") === true };
  if (scope.verb === "delete") return showDeleted(call, yield* deleteObject(server, scope, options.value));
  return yield* showList(call, yield* lazyHandlers.get().deleteCollection(server, scope, options.value));
}

function* serveSubresource(call: Call): Task<ApiResponse | undefined> {
  const { server, scope, request, exchange, shown } = call;
  const sub = scope.def.subresources[scope.subresource];
  if (sub === undefined) return refusal(pathNotFound());
  if (!sub.verbs.includes(scope.verb as Verb)) return refusal(methodNotSupported(scope.def, scope.verb));
  const contentType = request.headers["content-type"] ?? "";
  const read =
    scope.verb === "patch" ? ok(request.body) : readOther(scope, bodyType(scope.def, sub), request.body);
  if (!read.ok) return refusal(read.error);
  const body = read.value;
  switch (`${scope.subresource} ${scope.verb}`) {
    case "ephemeralcontainers get":
    case "resize get":
      return showObject(call, yield* getObject(server, scope));
    case "ephemeralcontainers patch":
    case "resize patch":
      return showUpdated(call, yield* patchObject(server, scope, contentType, body));
    case "ephemeralcontainers update":
    case "resize update":
      return showUpdated(call, yield* updateObject(server, scope, body));
    case "log get":
      return yield* lazyHandlers.get().podLogs(server, scope, exchange);
    case "exec get":
    case "exec create":
      return yield* lazyHandlers.get().podSession(server, scope, exchange, "exec");
    case "attach get":
    case "attach create":
      return yield* lazyHandlers.get().podSession(server, scope, exchange, "attach");
    case "portforward get":
    case "portforward create":
      return yield* lazyHandlers.get().podPorts(server, scope, exchange);
    case "binding create":
      return apiResponse(201, yield* bindPod(server, scope, body));
    case "eviction create":
      return apiResponse(201, yield* lazyHandlers.get().evictPod(server, scope, body));
    case "token create":
      return apiResponse(201, yield* requestToken(server, scope, body));
    case "scale get":
      return yield* serveScale(call);
    case "scale update":
      return apiResponse(200, yield* lazyHandlers.get().updateScale(server, scope, body));
    case "scale patch":
      return apiResponse(200, yield* patchScale(server, scope, contentType, body));
    default:
      return refusal(serviceUnavailable(`${shown.def.resource}/${scope.subresource} is not served`));
  }
}

function* serveScale(call: Call): Task<ApiResponse> {
  const { scales, getScale } = lazyHandlers.get();
  const shown = { ...call.shown, def: scales, hub: scales };
  return showObject({ ...call, shown }, yield* getScale(call.server, call.scope));
}

/** The body type of a subresource. */
function bodyType(def: ResourceDefinition, sub: Subresource): { apiVersion: string; kind: string } {
  const { group, version, kind } = { ...def, ...sub };
  return { apiVersion: group === "" ? version : `${group}/${version}`, kind };
}

function apiResponse(status: number, result: Result<unknown, Status>): ApiResponse {
  return result.ok ? reply(status, result.value) : refusal(result.error);
}

function showObject({ server, shown }: Call, result: Result<ApiObject, Status>, status = 200): ApiResponse {
  return result.ok
    ? reply(status, presentObject(shown, result.value, server.process.wallTime))
    : refusal(result.error);
}

function showUpdated({ server, shown }: Call, updated: Result<Updated, Status>): ApiResponse {
  if (!updated.ok) return refusal(updated.error);
  const { created, object } = updated.value;
  return reply(created ? 201 : 200, presentObject(shown, object, server.process.wallTime));
}

function* showList({ server, shown, converting }: Call, read: Result<ApiList, Status>): Task<ApiResponse> {
  const result = read.ok && converting ? yield* converting.list(read.value) : read;
  return result.ok
    ? reply(200, presentList(shown, result.value, server.process.wallTime))
    : refusal(result.error);
}

function showDeleted(call: Call, result: Result<WriteOutcome, Status>): ApiResponse {
  if (!result.ok) return refusal(result.error);
  const { object, removed } = result.value;
  const { def } = call.scope;
  if (!removed || (def.custom === undefined && RETURN_DELETED.has(def.kind))) {
    return reply(200, presentObject(call.shown, object, call.server.process.wallTime));
  }
  const details: NonNullable<Status["details"]> = { name: object.metadata.name ?? "", kind: def.resource };
  if (def.group !== "") details.group = def.group;
  if (object.metadata.uid !== undefined) details.uid = object.metadata.uid;
  return reply(200, success(details));
}
