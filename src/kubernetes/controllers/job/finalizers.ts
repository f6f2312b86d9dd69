import { pods } from "../../api/kinds/pod";
import type { Pod } from "../../api/types";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Task } from "../../../machine/kernel/task";
import type { SyncError } from "../framework/engine";
import { TRACKING } from "../../api/objects/job-tracking";

/** Removes a pod's tracking finalizer. NotFound counts as success. */
export function* releasePod(client: RestClient, pod: Pod): Task<SyncError> {
  const { namespace, name, uid } = pod.metadata;
  const body = { metadata: { uid, "$deleteFromPrimitiveList/finalizers": [TRACKING] } };
  const patched = yield* client.patch(pods, namespace, name, { type: "strategic", body });
  // A conflict means that the pod was replaced by another with the same name.
  if (patched.ok || isNotFound(patched.error) || patched.error.code === 409) return undefined;
  return patched.error;
}
