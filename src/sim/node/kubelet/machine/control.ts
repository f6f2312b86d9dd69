/** The kubelet interface used by its node managers. The disk and shutdown managers load lazily. */
import { Lazy } from "../../../../shared/lazy";
import type { Pod } from "../../../api/types";
import type { EventRecorder } from "../../../client/event-recorder";
import type { Process } from "../../../kernel/process";
import type { Task } from "../../../kernel/task";
import { MS, type Micros } from "../../../kernel/time";
import type { CriClient } from "../../runtime/cri/client";
import type { EvictionCause } from "../pods/pod-end";
import type { Pleg } from "../pleg";

/** `KubeletConfiguration`, as it was written. */
export type KubeletSettings = Readonly<Record<string, unknown>>;

export interface KubeletControl {
  readonly process: Process;
  readonly cri: CriClient;
  readonly pleg: Pleg;
  readonly recorder: EventRecorder;
  readonly settings: KubeletSettings;
  /** Who changes one of these two calls `healthChanged`. */
  diskPressure: boolean;
  isShuttingDown: boolean;
  healthChanged(): void;
  nodeEvent(type: "Normal" | "Warning", reason: string, message: string): void;
  /** Those that run here. */
  activePods(): Iterable<Pod>;
  /** Fails and terminates a pod. The default cause is `pressure`. */
  evict(pod: Pod, message: string, graceSeconds: number, cause?: EvictionCause): void;
  /** Is it known that nothing of the pod runs any more? */
  hasEnded(uid: string): boolean;
  /** Brings the node's list of images up to date. */
  listImages(): Task;
}

export const kubeletControls = new WeakMap<Process, KubeletControl>();

export const diskMonitor = new Lazy<(kubelet: KubeletControl) => Task>("a kubelet's care for its disk");

const POLL: Micros = 250 * MS;

export function* waitUntil(holds: () => boolean, limit: Micros): Task {
  for (let waited = 0; waited < limit && !holds(); waited += POLL) yield POLL;
}
