/** The protocol between a page and the class server's logs: JSON messages over one WebSocket. */
import type { LogName } from "./entry";
import { CLASS_PATH } from "../../shared/contracts/class-offer";

export const LOG_PATH = `${CLASS_PATH}/log`;
/** Proxies to the class's NATS server, if any. */
export const NATS_PATH = `${CLASS_PATH}/nats`;
/** The WebSocket subprotocol. A token is sent as a second one, since browsers cannot set handshake headers. */
export const LOG_PROTOCOL = "kubarium.class";
/** Interval of the server's heartbeats. */
export const LOG_HEARTBEAT_MS = 10_000;

/** A room's streams in NATS, the prefix of its subjects, and the subject to which students write. */
export const natsNamesOf = (
  room: string,
): Readonly<Record<"stream" | "recordings" | "prefix" | "students", string>> => ({
  stream: `kubarium-${room}`,
  recordings: `kubarium_recordings-${room}`,
  prefix: `kubarium.${room}`,
  students: `kubarium.${room}.students`,
});

export type ToServer =
  /** Subscribes to existing and new entries after `from`. `id` identifies the reader. */
  | { readonly t: "read"; readonly id: number; readonly log: LogName; readonly from: number }
  | { readonly t: "stop"; readonly id: number }
  | {
      readonly t: "append";
      /** Idempotency key: an unacknowledged append is resent with the same ID. */
      readonly id: number;
      readonly log: LogName;
      readonly entry: unknown;
      readonly after?: number;
    };

export type ToPage =
  /** The first message. `life` is an epoch that changes when the logs, and so their numbering, restart. */
  | { readonly t: "hello"; readonly life: string }
  | { readonly t: "alive" }
  | { readonly t: "entry"; readonly id: number; readonly number: number; readonly entry: unknown }
  | { readonly t: "added"; readonly id: number; readonly number: number }
  | { readonly t: "refused"; readonly id: number; readonly why: string };
