/** API calls for use in `reconcile`. A failure aborts the reconciliation, which is then retried. */
import { controllerRef, deepEqual, type ApiObject, type ResourceDefinition, type Status } from "./api";
import { isNotFound, type RestClient } from "./client";
import type { Task } from "./kernel";
import { isRecord, type Result } from "./shared";

export class ApiError extends Error {}

/** Returns undefined if the object is not found. */
export function orRetry<T>(result: Result<T, Status>): T | undefined {
  if (result.ok) return result.value;
  if (isNotFound(result.error)) return undefined;
  throw new ApiError(result.error.message);
}

export function* getObject<T extends ApiObject>(
  client: RestClient,
  def: ResourceDefinition<T>,
  namespace: string | undefined,
  name: string,
): Task<T | undefined> {
  return orRetry(yield* client.get(def, namespace, name, { quiet: true }));
}

/**
 * Lists across all namespaces, or only in `home` if that is forbidden. Returns undefined on errors other than 403 and
 * 404.
 */
export function* listPermitted<T extends ApiObject>(
  client: RestClient,
  def: ResourceDefinition<T>,
  home: string,
): Task<readonly T[] | undefined> {
  for (const namespace of [undefined, home]) {
    const found = yield* client.list(def, namespace, { quiet: true });
    if (found.ok) return found.value.items;
    if (found.error.code !== 403) return found.error.code === 404 ? [] : undefined;
  }
  return [];
}

/** Whether a merge patch would be a no-op. */
export const isUpToDate = (value: unknown, patch: unknown): boolean =>
  isRecord(patch)
    ? isRecord(value) && Object.entries(patch).every(([key, one]) => isUpToDate(value[key], one))
    : patch === undefined || deepEqual(value, patch);

/** Sends a merge patch, unless it would change nothing. */
export function* patchObject(
  client: RestClient,
  def: ResourceDefinition,
  object: ApiObject,
  body: object,
  subresource?: string,
): Task {
  if (isUpToDate(object, body)) return;
  const { namespace, name = "" } = object.metadata;
  orRetry(yield* client.patch(def, namespace, name, { type: "merge", body, subresource }));
}

export const patchStatus = (
  client: RestClient,
  def: ResourceDefinition,
  of: ApiObject,
  status: object,
): Task => patchObject(client, def, of, { status }, "status");

/** Builds a dependent object in its owner's namespace, with an owner reference. */
export function ownedBy(
  owner: ApiObject,
  { apiVersion, kind }: Pick<ApiObject, "apiVersion" | "kind">,
  metadata: ApiObject["metadata"],
  rest: object,
): ApiObject {
  const { namespace = "" } = owner.metadata;
  return {
    apiVersion,
    kind,
    metadata: { ...metadata, namespace, ownerReferences: [controllerRef(owner)] },
    ...rest,
  };
}
