/**
 * The faults of the `fault` command, each with its kind of target. Power, crashes and links have their own commands.
 */
export const FAULT_TARGETS = {
  /** For example `worker-1/containerd`. */
  "process-frozen": "process",
  "machine-frozen": "machine",
  shutdown: "machine",
  "disk-full": "machine",
  "etcd-full": "master",
  "clock-skew": "machine",
  "certificate-expired": "master",
  "zone-outage": "zone",
  "registry-outage": "nothing",
} as const;

export type FaultName = keyof typeof FAULT_TARGETS;

export const FAULT_NAMES = Object.keys(FAULT_TARGETS).filter((key): key is FaultName => key in FAULT_TARGETS);

export interface FaultCommand {
  readonly type: "fault";
  readonly fault: FaultName;
  /** Empty for a fault without a target. */
  readonly target: string;
  /** False clears the fault. */
  readonly on: boolean;
  /** The clock skew; negative means behind. Defaults to two days ahead. */
  readonly seconds?: number;
}

/** Presets for menus and lessons. The disk values multiply the fsync time. */
export const SLOW_DISK = 50;
export const VERY_SLOW_DISK = 5000;
export const SLOW_LINK = { delay: 500_000, lossPpm: 0 } as const;
export const LOSSY_LINK = { delay: 0, lossPpm: 300_000 } as const;

/** Makes a pod's container, or all its containers if none is named, leak memory until the process ends. */
export interface LeakCommand {
  readonly type: "leak-memory";
  readonly namespace: string;
  readonly pod: string;
  readonly container?: string;
}

/** MiB per second. A kubelet checks every 10 s for 100Mi of free memory, so it can notice a leak of this rate. */
export const LEAK_MIB_PER_SECOND = 10;
