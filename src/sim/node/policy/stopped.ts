import type { Protocol } from "../../kernel/host";

/** Payload of the message that reports a blocked packet. */
export interface Stopped {
  /** Which way the pod was isolated that it did not reach, or leave. */
  readonly way: "Ingress" | "Egress";
  /** `namespace/name` of that pod. */
  readonly pod: string;
  /** The address at the other end, as translation has left it. */
  readonly other: string;
  readonly protocol: Protocol;
  readonly port: number;
  /** The policies that isolate it; none of them allows the packet. */
  readonly policies: readonly string[];
}
