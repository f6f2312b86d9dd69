import type { Host } from "./host";

/** External storage whose content outlives the machines that it is attached to. */
export interface Medium {
  bytes: number;
  /** Opaque file system data; undefined if never written. */
  content: unknown;
}

/** One attachment of an external disk to a machine. */
export class BlockDevice {
  readonly medium: Medium;
  /** True once detached. Reads and writes through open handles stop working. */
  gone = false;
  readonly #host: Host;
  /** The host's boot count when the device was opened; 0 if the device is closed. */
  #openedInBoot = 0;

  constructor(host: Host, medium: Medium) {
    this.#host = host;
    this.medium = medium;
  }

  /** True while mounted or open as a raw device. A power cut closes it. */
  get open(): boolean {
    return this.#host.powered && this.#openedInBoot === this.#host.boots;
  }

  set open(open: boolean) {
    this.#openedInBoot = open ? this.#host.boots : 0;
  }
}
