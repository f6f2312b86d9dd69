/** Character devices, by path under /dev. */

/** What the runtime gives every container. */
export const DEFAULT_DEVICES: readonly string[] = [
  "full",
  "null",
  "ptmx",
  "random",
  "tty",
  "urandom",
  "zero",
];

/** What a machine has, and a privileged container on it. */
export const ALL_DEVICES: readonly string[] = [
  ...DEFAULT_DEVICES,
  ..."console fuse kmsg loop-control mapper/control mem net/tun".split(" "),
];
