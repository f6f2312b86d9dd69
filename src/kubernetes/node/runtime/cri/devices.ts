/** Character devices, by path under /dev. */

/** Devices available in every container. */
export const DEFAULT_DEVICES: readonly string[] = [
  "full",
  "null",
  "ptmx",
  "random",
  "tty",
  "urandom",
  "zero",
];

/** Devices available on the host and in privileged containers. */
export const ALL_DEVICES: readonly string[] = [
  ...DEFAULT_DEVICES,
  ..."console fuse kmsg loop-control mapper/control mem net/tun".split(" "),
];
