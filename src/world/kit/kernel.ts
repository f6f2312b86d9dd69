/** Re-exports from the core: time, tasks, processes and networking. */
export { boundIps, LOCALHOST, type BindAddresses } from "../../machine/kernel/bind-address";
export { Channel, type Connection, type Exchange } from "../../machine/kernel/connection";
export { STREAM_END } from "../../machine/kernel/exchange";
export { Future } from "../../machine/kernel/future";
export type { Host } from "../../machine/kernel/host";
export type { Kernel } from "../../machine/kernel/kernel";
export { ANY_PORT, type RequestHandler } from "../../machine/kernel/listener";
export type { Process, Program } from "../../machine/kernel/process";
export { tryRelay, linkConnections, relayResponse } from "../../machine/kernel/relay";
export { Rng } from "../../machine/kernel/rng";
export { Signal, TIMED_OUT, within, type Task } from "../../machine/kernel/task";
export type { Thread } from "../../machine/kernel/thread";
export { MINUTE, MS, SECOND, type Micros } from "../../machine/kernel/time";
