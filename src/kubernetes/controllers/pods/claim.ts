/**
 * An owner adopts orphans that match its selector, and releases its objects that no longer match
 * (`pkg/controller/controller_ref_manager.go`).
 */
import { controllerRef } from "../../api/objects/meta";
import type { ResourceDefinition } from "../../api/resource";
import type { ApiObject, Status } from "../../api/types";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Task } from "../../../machine/kernel/task";
import type { SyncError } from "../framework/engine";

/** An owner, with the client used to adopt and release its dependents. */
export interface Claimant {
  readonly client: RestClient;
  readonly def: ResourceDefinition;
  readonly owner: ApiObject;
}

/**
 * Makes the claimant the controller of the objects, unless it is being deleted. Calls `adopted` for each, possibly
 * before the watch confirms it.
 */
export function* adoptAll<T extends ApiObject>(
  { client, def: ownerDef, owner }: Claimant,
  def: ResourceDefinition<T>,
  found: readonly T[],
  adopted: (obj: T) => void,
): Task<SyncError> {
  if (found.length === 0 || !(yield* mayAdopt(client, ownerDef, owner))) return undefined;
  for (const obj of found) {
    const error = yield* adopt(client, def, obj, owner);
    if (error !== undefined) return error;
    adopted(obj);
  }
  return undefined;
}

/** Removes the claimant's owner reference from the objects. */
export function* releaseAll<T extends ApiObject>(
  { client, owner }: Claimant,
  def: ResourceDefinition<T>,
  strangers: readonly T[],
): Task<SyncError> {
  for (const obj of strangers) {
    const error = yield* release(client, def, obj, owner.metadata.uid);
    if (error !== undefined) return error;
  }
  return undefined;
}

function* adopt<T extends ApiObject>(
  client: RestClient,
  def: ResourceDefinition<T>,
  obj: ApiObject,
  owner: ApiObject,
): Task<Status | undefined> {
  const { namespace, name = "", uid } = obj.metadata;
  const body = { metadata: { ownerReferences: [controllerRef(owner)], uid } };
  const patched = yield* client.patch(def, namespace, name, { type: "strategic", body });
  if (patched.ok || isNotFound(patched.error)) return undefined;
  return patched.error;
}

/** A deleted or replaced object counts as released. */
function* release<T extends ApiObject>(
  client: RestClient,
  def: ResourceDefinition<T>,
  obj: ApiObject,
  ownerUid: string | undefined,
): Task<Status | undefined> {
  const { namespace, name = "", uid } = obj.metadata;
  const body = { metadata: { ownerReferences: [{ $patch: "delete", uid: ownerUid }], uid } };
  const patched = yield* client.patch(def, namespace, name, { type: "strategic", body });
  if (patched.ok || isNotFound(patched.error) || patched.error.code === 422) return undefined;
  return patched.error;
}

/**
 * Whether an owner may adopt. Reads from the server, because the cache may not yet show that the owner was deleted
 * or replaced.
 */
function* mayAdopt<T extends ApiObject>(
  client: RestClient,
  def: ResourceDefinition<T>,
  owner: ApiObject,
): Task<boolean> {
  const { namespace, name = "", uid } = owner.metadata;
  const fresh = yield* client.get(def, namespace, name);
  if (!fresh.ok) return false;
  return fresh.value.metadata.uid === uid && fresh.value.metadata.deletionTimestamp === undefined;
}
