/** The protocol between a kubelet and a device driver. */

/** The path of the file through which a driver registers its address with the kubelet. */
export const registrationOf = (driver: string): string =>
  `/var/lib/kubelet/plugins_registry/${driver}-reg.sock`;
export const DRIVER_PORT = "dra.sock";

export interface DeviceCall {
  readonly method: "NodePrepareResources" | "NodeUnprepareResources";
  /** The claim's UID. `devices` lists only this driver's devices. */
  readonly claim: string;
  readonly devices: readonly Readonly<Record<"request" | "pool" | "device", string>>[];
}

/** The environment variables to set in containers for each device, in request order. */
export type DeviceResponse = readonly Readonly<Record<string, string>>[];
