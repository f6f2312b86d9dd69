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
import type { Task } from "../../kernel/task";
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

/** The volumes of a pod that got a node: kept for it, and to be bound before the pod is. */
export interface Reservation {
  /** Gives why it could not be done. */
  bind(): Task<string | undefined>;
  /** Stops waiting for volumes because the pod was preempted. */
  cancel(): void;
  release(): void;
}

export interface VolumeScheduling {
  prepareFilter(plugin: string, pod: PodInfo, snapshot: Snapshot): NodeFilter | Rejection | undefined;
  /** undefined: all its claims have their volumes already. */
  reserve(pod: Pod, node: Node): Reservation | undefined;
}

export interface VolumeTools {
  readonly client: RestClient;
  readonly informers: InformerFactory;
  readonly queue: SchedulingQueue;
  /** Is the pod still there? */
  readonly isWanted: (pod: Pod) => boolean;
}

export const volumeScheduling = new Lazy<(tools: VolumeTools) => VolumeScheduling>(
  "how pods with claims are scheduled",
);

export const deviceScheduling = new Lazy<(tools: VolumeTools) => VolumeScheduling>(
  "how devices are given out",
);

export const DEVICES = "DynamicResources";

/** One after the other. */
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
/** One of the pod's claims appeared or changed, or another pod that had it went. */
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
  /** For the profile, in its order. */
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

  /** To be waited for before a pod is scheduled. */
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
