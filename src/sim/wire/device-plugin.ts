/** The protocol between a kubelet and a device driver. */

/** Where a driver leaves a file with its address, for the kubelet of its node. */
export const registrationOf = (driver: string): string =>
  `/var/lib/kubelet/plugins_registry/${driver}-reg.sock`;
export const DRIVER_PORT = "dra.sock";

export interface DeviceCall {
  readonly method: "NodePrepareResources" | "NodeUnprepareResources";
  /** The claim's uid, and those of its devices that are this driver's. */
  readonly claim: string;
  readonly devices: readonly Readonly<Record<"request" | "pool" | "device", string>>[];
}

/** For each device, in their order: the variables of containers that have it. */
export type DeviceResponse = readonly Readonly<Record<string, string>>[];
