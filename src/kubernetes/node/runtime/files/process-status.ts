/** The capabilities of a container's root user. */
import type { ContainerConfig } from "../cri/types";

/** containerd's defaults. */
const DEFAULT_CAPABILITIES = new Set(
  (
    "CHOWN DAC_OVERRIDE FOWNER FSETID KILL SETGID SETUID SETPCAP NET_BIND_SERVICE NET_RAW SYS_CHROOT MKNOD " +
    "AUDIT_WRITE SETFCAP"
  ).split(" "),
);

/**
 * Whether root has this capability. containerd applies `add: ALL`, `drop: ALL`, the additions, then the drops.
 * It puts `CAP_` before each name, so a name that already has this prefix matches nothing.
 */
export function isCapable(
  {
    privileged,
    capabilities: { add = [], drop = [] } = {},
  }: Pick<ContainerConfig, "privileged" | "capabilities">,
  name: string,
): boolean {
  const has = (list: readonly string[], wanted: string): boolean =>
    list.some((one) => one.toUpperCase() === wanted);
  const isInBase = !has(drop, "ALL") && (has(add, "ALL") || DEFAULT_CAPABILITIES.has(name));
  return privileged === true || ((isInBase || has(add, name)) && !has(drop, name));
}
