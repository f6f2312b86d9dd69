import type { ResourceDefinition } from "../../api/resource";
import type { ApiObject, Status } from "../../api/types";
import type { RestClient } from "../../client/rest-client";
import { isAlreadyExists, isNamespaceTerminating } from "../../client/transport-error";
import type { Task } from "../../../machine/kernel/task";

/** Creates an object, ignoring AlreadyExists and terminating namespace errors. */
export function* ensureCreated<T extends ApiObject>(
  client: RestClient,
  def: ResourceDefinition<T>,
  namespace: string,
  obj: ApiObject,
): Task<Status | undefined> {
  const made = yield* client.create(def, namespace, obj);
  if (made.ok || isAlreadyExists(made.error) || isNamespaceTerminating(made.error)) return undefined;
  return made.error;
}
