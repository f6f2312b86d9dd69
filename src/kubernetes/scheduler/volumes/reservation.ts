/** Binds a pod's volumes once its node is chosen, and waits for them (upstream `plugins/volumebinding/binder.go`). */
import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { objectKey } from "../../api/objects/meta";
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod, Status } from "../../api/types";
import { annotationOf, BINDING, boundVolume, isReachableFrom } from "../../api/objects/volume-binding";
import { versionOf } from "../../client/assume-cache";
import { Future } from "../../../machine/kernel/future";
import { TIMED_OUT, within, type Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import type { Reservation, VolumeTools } from "./pod-volumes";
import { isFullyBound, type Stores, type VolumePlan } from "./volume-plan";

const BIND_TIMEOUT = 600 * SECOND;
const POLL = SECOND;

export class VolumeReservation implements Reservation {
  readonly #tools: VolumeTools;
  readonly #stores: Stores;
  readonly #pod: Pod;
  readonly #node: Node;
  readonly #volumes: PersistentVolume[];
  readonly #claims: PersistentVolumeClaim[];
  /** Claims that need dynamic provisioning. */
  readonly #provisioned: PersistentVolumeClaim[];
  readonly #cancelled: Future<void>;

  /** Assumes the planned bindings immediately, so that no other pod selects the same volumes. */
  constructor(tools: VolumeTools, stores: Stores, pod: Pod, node: Node, plan: VolumePlan) {
    this.#tools = tools;
    this.#stores = stores;
    this.#cancelled = new Future(tools.client.process.kernel);
    this.#pod = pod;
    this.#node = node;
    this.#volumes = plan.bindings.map(([volume, claim]) => boundVolume(volume, claim));
    this.#claims = plan.bindings.map(([, claim]) => claim);
    this.#provisioned = plan.provisions.map((claim) => {
      const annotations = { ...claim.metadata.annotations, [BINDING.selectedNode]: node.metadata.name };
      return { ...claim, metadata: { ...claim.metadata, annotations } };
    });
    for (const volume of this.#volumes) stores.volumes.assume(volume);
    for (const claim of this.#provisioned) stores.claims.assume(claim);
  }

  release(): void {
    for (const volume of this.#volumes) this.#stores.volumes.forget(volume.metadata.name);
    for (const claim of this.#provisioned) this.#stores.claims.forget(objectKey(claim));
  }

  cancel(): void {
    this.#cancelled.resolve();
  }

  *bind(): Task<string | undefined> {
    const failed = yield* this.#write();
    if (failed !== undefined) return failed.message ?? "";
    const { process } = this.#tools.client;
    for (const end = process.now + BIND_TIMEOUT; process.now < end;) {
      if ((yield* within(this.#cancelled, POLL)) !== TIMED_OUT) return "binding volumes: context canceled";
      const state = this.#check();
      if (state === true) return undefined;
      if (state !== false) return `binding volumes: ${state}`;
    }
    return "binding volumes: context deadline exceeded";
  }

  /** Pre-binds existing volumes and sets the selected node for those to provision. Controllers do the rest. */
  *#write(): Task<Status | undefined> {
    const { client } = this.#tools;
    for (const [i, volume] of this.#volumes.entries()) {
      const written = yield* client.update(persistentVolumes, volume);
      if (!written.ok) return written.error;
      this.#volumes[i] = this.#stores.volumes.recordWrite(written.value);
    }
    for (const [i, claim] of this.#provisioned.entries()) {
      const written = yield* client.update(persistentVolumeClaims, claim);
      if (!written.ok) return written.error;
      this.#provisioned[i] = this.#stores.claims.recordWrite(written.value);
    }
    return undefined;
  }

  /** Returns whether all claims are bound, or an error message on permanent failure. */
  #check(): boolean | string {
    const { metadata } = this.#pod;
    if (!this.#tools.isWanted(this.#pod))
      return `pod does not exist any more: pod "${metadata.name}" not found`;
    const { volumes, claims } = this.#stores;
    for (const written of this.#volumes) {
      const volume = volumes.getObserved(written.metadata.name);
      if (volume === undefined)
        return `failed to check binding: could not find v1.PersistentVolume "${written.metadata.name}"`;
      if (versionOf(volume) < versionOf(written)) return false;
      if ((volume.spec.claimRef?.uid ?? "") === "")
        return `ClaimRef got reset for pv "${written.metadata.name}"`;
    }
    for (const written of this.#provisioned) {
      const claim = claims.getObserved(objectKey(written));
      if (claim !== undefined && versionOf(claim) < versionOf(written)) return false;
      // The provisioner removes the selected-node annotation to request rescheduling.
      if (claim === undefined || annotationOf(claim, BINDING.selectedNode) !== this.#node.metadata.name) {
        return `provisioning failed for PVC "${written.metadata.name}"`;
      }
      const volume = volumes.getObserved(claim.spec.volumeName ?? "");
      if (volume !== undefined && !isReachableFrom(volume, this.#node)) {
        const { name } = this.#node.metadata;
        return `pv "${volume.metadata.name}" node affinity doesn't match node "${name}": no matching NodeSelectorTerms`;
      }
    }
    return [...this.#claims, ...this.#provisioned].every((claim) => {
      const observed = claims.getObserved(objectKey(claim));
      return observed !== undefined && isFullyBound(observed);
    });
  }
}
