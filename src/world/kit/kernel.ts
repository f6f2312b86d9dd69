/** Re-exports from the core: time, tasks, processes and networking. */
export { boundIps, LOCALHOST, type BindAddresses } from "../../sim/kernel/bind-address";
export { Channel, type Connection, type Exchange } from "../../sim/kernel/connection";
export { STREAM_END } from "../../sim/kernel/exchange";
export { Future } from "../../sim/kernel/future";
export type { Host } from "../../sim/kernel/host";
export type { Kernel } from "../../sim/kernel/kernel";
export { ANY_PORT, type RequestHandler } from "../../sim/kernel/listener";
export type { Process, Program } from "../../sim/kernel/process";
export { tryRelay, linkConnections, relayResponse } from "../../sim/kernel/relay";
export { Rng } from "../../sim/kernel/rng";
export { Signal, TIMED_OUT, within, type Task } from "../../sim/kernel/task";
export type { Thread } from "../../sim/kernel/thread";
export { MINUTE, MS, SECOND, type Micros } from "../../sim/kernel/time";
