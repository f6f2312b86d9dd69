/** What the command `fault` can break, and what its target names. Power, crashes and links have their own commands. */
export const FAULT_TARGETS = {
  /** `worker-1/containerd` */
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
  /** "" where it names nothing. */
  readonly target: string;
  /** False takes it back. */
  readonly on: boolean;
  /** How far a clock is ahead, or if negative behind; default: two days ahead. */
  readonly seconds?: number;
}

/** What menus and lessons mean by these words. An fsync takes so many times as long. */
export const SLOW_DISK = 50;
export const VERY_SLOW_DISK = 5000;
export const SLOW_LINK = { delay: 500_000, lossPpm: 0 } as const;
export const LOSSY_LINK = { delay: 0, lossPpm: 300_000 } as const;
