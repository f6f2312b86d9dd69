/** Creates pod-owned claims for generic ephemeral volumes (`pkg/controller/volume/ephemeral`). */
import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { pods } from "../../api/kinds/pod";
import { controllerRef, isDeleting, joinKey } from "../../api/objects/meta";
import { claimNameOf, hasEphemeralVolumes, notMadeFor } from "../../api/objects/pod-claims";
import type { ApiObject, Pod } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "ephemeral-volume-controller";

export function ephemeralVolumeController(context: ControllerContext): Controller {
  const informer = context.informers.informer(pods);
  const claims = context.informers.informer(persistentVolumeClaims);
  const client = context.client(NAME);
  const recorder = context.recorder("ephemeral_volume");
  const engine = new Engine(context.process, { name: NAME, workers: 1, sync });
  const enqueue = (pod: Pod): void => {
    if (hasEphemeralVolumes(pod)) engine.enqueue(pod);
  };
  informer.addHandler({ onAdd: enqueue });

  function* sync(key: string): Task<SyncError> {
    const pod = informer.get(key);
    if (pod === undefined || isDeleting(pod)) return undefined;
    const { namespace } = pod.metadata;
    for (const volume of pod.spec.volumes ?? []) {
      const template = volume.ephemeral?.volumeClaimTemplate;
      const name = claimNameOf(pod, volume);
      if (template === undefined || name === undefined) continue;
      const known = claims.get(joinKey(namespace, name));
      const stranger = known === undefined ? undefined : notMadeFor(pod, known);
      if (stranger !== undefined) recorder.event(pod, "Warning", "EphemeralVolumeCreationFailed", stranger);
      if (known !== undefined) continue;
      const { labels, annotations } = template.metadata ?? {};
      const metadata = {
        name,
        ownerReferences: [controllerRef(pod)],
        ...(labels && { labels }),
        ...(annotations && { annotations }),
      };
      const claim = { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata, spec: template.spec };
      const made = yield* client.create(persistentVolumeClaims, namespace, claim as ApiObject);
      if (made.ok) continue;
      const why = `ephemeral volume controller failed to create PVC ${name}: ${made.error.message ?? ""}`;
      recorder.event(pod, "Warning", "EphemeralVolumeCreationFailed", why);
      return made.error;
    }
    return undefined;
  }

  return { engine, start: () => engine.start([informer.synced, claims.synced]) };
}
