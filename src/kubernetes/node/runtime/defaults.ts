import { MS, SECOND, type Micros } from "../../../machine/kernel/time";

/** Minimum and maximum durations of runtime operations. */
export const TIMES = {
  /** pause container, network namespace, CNI ADD. */
  runSandbox: [200 * MS, 400 * MS],
  /** Removing the pause container, the pod IP and the namespaces. */
  stopSandbox: [400 * MS, 800 * MS],
  createContainer: [30 * MS, 80 * MS],
  startContainer: [70 * MS, 220 * MS],
  /** Cleanup after a stopped container's process has exited. */
  stopContainer: [150 * MS, 350 * MS],
  /** Writing to the control group. */
  updateContainer: [5 * MS, 20 * MS],
  /** Joining a container's namespaces and starting a process there. */
  exec: [30 * MS, 70 * MS],
  remove: [5 * MS, 20 * MS],
  /** Fetching a manifest from the registry. */
  resolveImage: [150 * MS, 500 * MS],
} as const satisfies Record<string, readonly [Micros, Micros]>;

/** Image pull throughput, including extraction. */
export const PULL_BYTES_PER_SECOND = 24 * 1024 * 1024;
/** A pull takes up to this much longer, in percent. */
export const PULL_JITTER_PERCENT = 40;

/** Metadata writes are batched and flushed to disk after this delay. */
export const FLUSH_DELAY: Micros = 100 * MS;

/** The time that a control plane component takes to exit after SIGTERM. */
export const COMPONENT_STOP: Micros = 100 * MS;

/**
 * The status of a container that was running when its host went down (containerd `internal/cri/server/restart.go`:
 * unknownContainerStatus).
 */
export const LOST_CONTAINER = { exitCode: 255, reason: "Unknown" } as const;

/** containerd.service: RestartSec. */
export const RESTART_DELAY: Micros = 5 * SECOND;
