/**
 * Updates an object's managed fields on every write (apimachinery `pkg/util/managedfields/fieldmanager.go`,
 * apiserver `pkg/endpoints/handlers/{create,update,patch}.go`).
 */
import { memoize } from "../../../shared/data/memoize";
import { copyWith } from "../../api/copy";
import { forbiddenField, invalid as invalidField, required, tooLong } from "../../api/field-error";
import type { FieldError } from "../../api/field-error";
import { startingManagers, type Manager, type Managers } from "../../api/fields/managers";
import { trackUpdate, type AtVersion, type ResetFields } from "../../api/fields/track";
import { findResource, hubOf } from "../../api/registry";
import type { ResourceDefinition } from "../../api/resource";
import { shapeOf } from "../../api/schema/shapes";
import { invalid } from "../../api/requests/status";
import { formatTime } from "../../../shared/time/time";
import type { ApiObject, Status } from "../../api/types";
import type { Server } from "../server";
import type { Scope } from "./scope";

/** The maximum length of a manager name, in bytes. */
const NAME_MAX = 128;
/** Letters, marks, numbers, punctuation, symbols and the ASCII space (Go's `unicode.IsPrint`). */
const PRINTABLE = /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u;

/** The default field manager: the user agent up to its first slash (`managerOrUserAgent`). */
export const managerOfAgent = memoize(1000, (userAgent: string | undefined = ""): string => {
  let name = "";
  let bytes = 0;
  for (const character of userAgent.split("/", 1)[0] ?? "") {
    if (!PRINTABLE.test(character)) continue;
    bytes += utf8Length(character);
    if (bytes > NAME_MAX) break;
    name += character;
  }
  return name;
});

function utf8Length(text: string): number {
  let bytes = 0;
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0;
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
  }
  return bytes;
}

/** Validates `fieldManager` and `force` (apimachinery `pkg/apis/meta/v1/validation`). */
export function checkManagerOptions(
  query: Scope["query"],
  options: string,
  apply: boolean,
): Status | undefined {
  const { fieldManager: name = "", force } = query;
  if (name === "" && force === undefined && !apply) return undefined;
  const errors: FieldError[] = [];
  if (!apply && force !== undefined && options === "PatchOptions") {
    errors.push(forbiddenField("force", "may not be specified for non-apply patch"));
  }
  if (apply && name === "") errors.push(required("fieldManager", "is required for apply patch"));
  if (utf8Length(name) > NAME_MAX) errors.push(tooLong("fieldManager", NAME_MAX));
  let at = 0;
  for (const character of name) {
    if (!PRINTABLE.test(character)) {
      const code = (character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0");
      errors.push(invalidField("fieldManager", name, `invalid character U+${code} (at position ${at})`));
    }
    at += utf8Length(character);
  }
  return errors.length === 0 ? undefined : invalid("meta.k8s.io", options, "", errors);
}

/** The manager of a write to a resource or subresource. */
export function managerOf(
  { def, manager }: Scope,
  subresource: string,
  operation: Manager["operation"],
): Manager {
  return { name: manager, operation, apiVersion: def.apiVersion, subresource };
}

const NO_RESET: ResetFields = { members: [] };
const RESET_STATUS: ResetFields = { members: ["status"] };
const RESET_SPEC: ResetFields = { members: ["spec"] };
const RESIZED: ResetFields = {
  members: ["status"],
  except: ["f:containers", "f:initContainers"].flatMap((list) => [
    ["f:spec", list, "*", "f:resources"],
    ["f:spec", list, "*", "f:resizePolicy"],
  ]),
};

/**
 * The fields that a subresource leaves unchanged, and so cannot confer ownership of (`GetResetFields` of the
 * strategies).
 */
export function resetBy({ hub }: Scope, subresource: string): ResetFields {
  if (subresource === "resize") return RESIZED;
  if (subresource === "status" || subresource === "approval") return RESET_SPEC;
  return hub.hasStatus ? RESET_STATUS : NO_RESET;
}

/** Converts the old and new object to a manager's API version. */
export function atVersions({ hub }: Scope, before: ApiObject | undefined, after: ApiObject): AtVersion {
  return (apiVersion) => {
    // Versions of a custom resource differ only in apiVersion.
    if (hub.custom !== undefined) return { before, after, shape: hub.custom.shape };
    if (apiVersion === hub.apiVersion) return { before, after, shape: shapeOf(apiVersion, hub.kind) };
    const def = servedAs(hub, apiVersion);
    if (def?.conversion === undefined) return undefined;
    const { fromHub } = def.conversion;
    const from = before === undefined ? undefined : fromHub(before);
    return { before: from, after: fromHub(after), shape: shapeOf(apiVersion, def.kind) };
  };
}

function servedAs(hub: ResourceDefinition, apiVersion: string): ResourceDefinition | undefined {
  const slash = apiVersion.indexOf("/");
  const group = slash < 0 ? "" : apiVersion.slice(0, slash);
  const def = findResource(group, apiVersion.slice(slash + 1), hub.resource);
  return def !== undefined && hubOf(def) === hub ? def : undefined;
}

/** Updates managedFields on the object about to be stored. */
export type Manage = (
  server: Server,
  scope: Scope,
  wanted: ApiObject,
  existing: ApiObject | undefined,
) => ApiObject;

/** Tracks a write to a subresource: the manager that changes a field owns it. */
export function trackAs(subresource: string): Manage {
  return (server, scope, wanted, existing) => track(server, scope, wanted, existing, subresource);
}

/** Tracks a create, update or patch: the manager that changes a field owns it. */
export const trackWrite: Manage = (server, scope, wanted, existing) =>
  track(server, scope, wanted, existing, scope.subresource);

/** No-op for objects whose managedFields are already up to date. */
export const asManaged: Manage = (_server, _scope, wanted) => wanted;

function track(
  { process }: Server,
  scope: Scope,
  wanted: ApiObject,
  existing: ApiObject | undefined,
  subresource: string,
): ApiObject {
  if (wanted === existing) return wanted;
  const managers = trackUpdate(
    startingManagers(existing, wanted, subresource),
    managerOf(scope, subresource, "Update"),
    atVersions(scope, existing, wanted),
    resetBy(scope, subresource),
    formatTime(process.wallTime),
  );
  return withManagers(wanted, managers);
}

/** Sets the managed fields of an object that the API server creates itself, as a side effect of a request. */
export function ownedByServer(object: ApiObject, { apiVersion, kind }: ResourceDefinition): ApiObject {
  const manager: Manager = { name: "kube-apiserver", operation: "Update", apiVersion, subresource: "" };
  const states = { before: undefined, after: object, shape: shapeOf(apiVersion, kind) };
  const time = object.metadata.creationTimestamp ?? "";
  return withManagers(
    object,
    trackUpdate([], manager, () => states, NO_RESET, time),
  );
}

export function withManagers(object: ApiObject, managers: Managers): ApiObject {
  const { metadata } = object;
  if ((metadata.managedFields as unknown) === managers) return object;
  const changed = copyWith(metadata, {
    managedFields: managers as unknown as NonNullable<typeof metadata.managedFields>,
  });
  if (managers.length === 0) delete (changed as Partial<typeof changed>).managedFields;
  return copyWith(object, { metadata: changed });
}
