/**
 * Scheduling for pods with volume or device claims. Typical clusters have none, so the informers (claims, volumes,
 * classes) and lazily loaded plugins are created for the first such pod.
 */
import { Lazy } from "../../../shared/lazy";
import { claimsDevices, deviceClaimsOf } from "../../api/objects/device-claims";
import { claimKeysOf, hasClaims } from "../../api/objects/pod-claims";
import type { Node, Pod } from "../../api/types";
import type { InformerFactory } from "../../client/informer-factory";
import type { RestClient } from "../../client/rest-client";
import type { Task } from "../../../machine/kernel/task";
import {
  NODE_ADDED,
  NODE_LABELS,
  POD_DELETED,
  SELF_GATES,
  STORAGE,
  type EventInterest,
} from "../framework/events";
import type { NodeFilter, Plugin, Rejection } from "../framework/plugin";
import type { PodInfo } from "../pod-info";
import type { SchedulingQueue } from "../queue/scheduling-queue";
import type { Snapshot } from "../snapshot";

/** Volumes reserved for an assumed pod. They must be bound before the pod is. */
export interface Reservation {
  /** Returns an error message on failure. */
  bind(): Task<string | undefined>;
  /** Stops waiting for volumes because the pod was preempted. */
  cancel(): void;
  release(): void;
}

export interface VolumeScheduling {
  prepareFilter(plugin: string, pod: PodInfo, snapshot: Snapshot): NodeFilter | Rejection | undefined;
  /** Returns undefined if all claims are already bound. */
  reserve(pod: Pod, node: Node): Reservation | undefined;
}

export interface VolumeTools {
  readonly client: RestClient;
  readonly informers: InformerFactory;
  readonly queue: SchedulingQueue;
  /** Whether the pod still exists. */
  readonly isWanted: (pod: Pod) => boolean;
}

export const volumeScheduling = new Lazy<(tools: VolumeTools) => VolumeScheduling>(
  "how pods with claims are scheduled",
);

export const deviceScheduling = new Lazy<(tools: VolumeTools) => VolumeScheduling>(
  "how devices are given out",
);

export const DEVICES = "DynamicResources";

/** Combines two reservations, which are bound in order. */
function both(first: Reservation | undefined, second: Reservation | undefined): Reservation | undefined {
  if (first === undefined || second === undefined) return first ?? second;
  return {
    *bind() {
      return (yield* first.bind()) ?? (yield* second.bind());
    },
    cancel: () => first.cancel(),
    release() {
      first.release();
      second.release();
    },
  };
}

const STORAGE_CHANGED: EventInterest = {
  kinds: STORAGE,
  helps: (pod, event) => event.what === "storage" && (event.claim === undefined || event.claim(pod)),
};
/** Matches a change to one of the pod's claims, or the deletion of another pod that used it. */
const OWN_CLAIM: EventInterest = {
  kinds: STORAGE | POD_DELETED,
  helps(pod, event) {
    if (event.what === "storage") return event.claim?.(pod) === true;
    const freed = event.what === "pod" && event.old ? claimKeysOf(event.old) : [];
    return claimKeysOf(pod).some((key) => freed.includes(key));
  },
};
const NODES_CHANGED: EventInterest = { kinds: NODE_ADDED | NODE_LABELS };

export class PodVolumes {
  /** The plugins, in profile order. */
  readonly plugins: readonly Plugin[] = [
    this.#plugin("VolumeRestrictions", [OWN_CLAIM, { kinds: NODE_ADDED }]),
    this.#plugin("VolumeBinding", [STORAGE_CHANGED, NODES_CHANGED]),
    this.#plugin("VolumeZone", [STORAGE_CHANGED, NODES_CHANGED]),
    {
      name: DEVICES,
      events: [STORAGE_CHANGED, NODES_CHANGED, { kinds: SELF_GATES }],
      preEnqueue: (pod) =>
        claimsDevices(pod) && [...deviceClaimsOf(pod).values()].includes(undefined)
          ? "ResourceClaim not created yet"
          : undefined,
      prepareFilter: (pod, snapshot) =>
        claimsDevices(pod.pod) ? this.#devices?.prepareFilter(DEVICES, pod, snapshot) : undefined,
    },
  ];
  #made: VolumeScheduling | undefined;
  #devices: VolumeScheduling | undefined;

  #plugin(name: string, events: readonly EventInterest[]): Plugin {
    return {
      name,
      events,
      prepareFilter: (pod, snapshot) =>
        hasClaims(pod.pod) ? this.#made?.prepareFilter(name, pod, snapshot) : undefined,
    };
  }

  /** Initializes the plugins that a pod needs. Must complete before the pod is scheduled. */
  *prepare(pod: Pod, tools: VolumeTools): Task {
    const forVolumes = this.#made === undefined && hasClaims(pod);
    const forDevices = this.#devices === undefined && claimsDevices(pod);
    if (!forVolumes && !forDevices) return;
    if (forVolumes) this.#made = volumeScheduling.get()(tools);
    if (forDevices) this.#devices = deviceScheduling.get()(tools);
    tools.informers.start(tools.client.process);
    yield* tools.informers.waitForSync();
  }

  reserve(pod: Pod, node: Node): Reservation | undefined {
    const volumes = hasClaims(pod) ? this.#made?.reserve(pod, node) : undefined;
    return claimsDevices(pod) ? both(volumes, this.#devices?.reserve(pod, node)) : volumes;
  }
}
