import type { Protocol } from "../../../machine/kernel/host";

/** Payload of the message that reports a blocked packet. */
export interface Stopped {
  /** The direction in which the packet was blocked. */
  readonly way: "Ingress" | "Egress";
  /** The isolated pod's `namespace/name`. */
  readonly pod: string;
  /** The peer's IP after NAT. */
  readonly other: string;
  readonly protocol: Protocol;
  readonly port: number;
  /** The policies that isolate it; none of them allows the packet. */
  readonly policies: readonly string[];
}
