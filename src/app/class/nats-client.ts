/**
 * NATS transport of a class. The class log is a JetStream stream with one subject per entry type. Student status is
 * not stored, since each device resends it in full every ten seconds.
 */
import {
  jetstream,
  JetStreamApiCodes,
  JetStreamApiError,
  jetstreamManager,
  type ConsumerMessages,
  type JetStreamClient,
} from "@nats-io/jetstream";
import { headers, wsconnect, type NatsConnection, type Subscription } from "@nats-io/nats-core";
import { COMPACTION_KEYS, type ClassEntry, type StudentEntry } from "./entry";
import { AppendRefusedError } from "./memory-log";
import { NatsRecordings } from "./nats-recordings";
import { addStream, reportFailure } from "./nats-streams";
import type { NatsOffer } from "../../shared/contracts/class-offer";
import { randomId } from "./random-id";
import { parseStudentEntry } from "./student-entry";
import { LOG_PROTOCOL, natsNamesOf } from "./wire";

const RETRY_MS = 1000;
/** Entries expire after this time, to free space on a shared server. No class lasts longer. */
const MAX_AGE_MS = 24 * 3600 * 1000;
/** Window for deduplicating entries that are resent after a lost acknowledgement. */
const DUPLICATE_WINDOW_MS = 120_000;
/** A leading page may be busy for seconds. After this long without a response it is considered suspended. */
export const LEADER_TIMEOUT_MS = 20_000;
/** After this many "JetStream not enabled" errors, the stream is considered gone. */
const MAX_MISSED = 10;
/** JetStream's error code for a mismatch of the expected last sequence number. */
const WRONG_LAST_SEQUENCE = 10_071;
/** Until the class begins there is no stream, and a restart of NATS deletes the consumers. */
const EXPECTED_READ_ERRORS = new Set<number>([
  JetStreamApiCodes.StreamNotFound,
  JetStreamApiCodes.ConsumerNotFound,
]);
/** The message that asks the current leader to step down. */
const HAND_OVER = "hand-over";
/** Entries fetched per request when catching up. */
const BATCH = 200;

/** Backoff with jitter, so that a whole class does not retry at once. */
const backoff = (tries = 1): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, RETRY_MS * Math.min(tries, 5) * (0.5 + Math.random())));

export async function connectNats(
  server: string,
  { room, inbox }: NatsOffer,
  token: string,
  onConnected: (connected: boolean) => void,
): Promise<NatsClient> {
  const connection = await wsconnect({
    servers: server,
    // The page's server checks the token, and logs in to NATS.
    wsFactory: async () => ({
      socket: new WebSocket(server, [LOG_PROTOCOL, token]),
      encrypted: server.startsWith("wss:"),
    }),
    inboxPrefix: inbox,
    // The page cannot reach other members of the NATS cluster.
    ignoreClusterUpdates: true,
    maxReconnectAttempts: -1,
    // Otherwise two consecutive auth failures stop reconnecting, while the page still shows that it is retrying.
    ignoreAuthErrorAbort: true,
    reconnectDelayHandler: () => RETRY_MS * (0.5 + 4 * Math.random()),
    pingInterval: 10_000,
    maxPingOut: 2,
  });
  return new NatsClient(connection, room, onConnected);
}

export class NatsClient {
  readonly #connection: NatsConnection;
  readonly #js: JetStreamClient;
  readonly #recordings: NatsRecordings;
  readonly #stream: string;
  /** Subject prefix of this class. */
  readonly #subject: string;
  readonly #students: string;
  readonly #onConnected: (connected: boolean) => void;
  #online: Promise<void> = Promise.resolve();
  /** Responds to other candidates while this page leads. */
  #leaderSubscription: Subscription | undefined;
  readonly #handOverListeners = new Set<() => void>();
  /** Sequence number of the latest entry for each compaction key. */
  readonly #newest = new Map<string, number>();

  constructor(connection: NatsConnection, room: string, onConnected: (connected: boolean) => void) {
    this.#connection = connection;
    this.#js = jetstream(connection);
    this.#recordings = new NatsRecordings(this.#js, room);
    ({ stream: this.#stream, prefix: this.#subject, students: this.#students } = natsNamesOf(room));
    this.#onConnected = onConnected;
    onConnected(true);
    void this.#watch();
  }

  async close(): Promise<void> {
    await this.#connection.close();
  }

  async appendToClass(entry: ClassEntry, after?: number): Promise<number> {
    if (after === undefined) await this.#takeLead();
    const replaced = COMPACTION_KEYS.class(entry);
    const logged = entry.t === "recording" ? await this.#recordings.publish(entry) : entry;
    const options = {
      msgID: randomId(),
      headers: headers(),
      expect: after === undefined ? {} : { lastSequence: after },
    };
    if (replaced === "all") options.headers.set("Nats-Rollup", "all");
    for (let missed = 0; ;) {
      try {
        const subject = `${this.#subject}.class.${entry.t}`;
        const { seq } = await this.#js.publish(subject, JSON.stringify(logged), options);
        if (replaced === "all") this.#newest.clear();
        else if (replaced !== undefined) await this.#deleteReplaced(replaced, seq);
        return seq;
      } catch (error) {
        const { name, code } = error as { name: string; code?: number };
        if (name === "JetStreamNotEnabled") missed++;
        if (code === WRONG_LAST_SEQUENCE || missed === MAX_MISSED) {
          this.#leaderSubscription?.unsubscribe();
          this.#leaderSubscription = undefined;
          throw new AppendRefusedError("another teacher is leading this class", { cause: error });
        }
        // Not retryable: the entry is too large, for example.
        if (name === "JetStreamApiError" || name === "InvalidArgumentError") throw error;
        if (this.#connection.isClosed()) throw error;
        await backoff();
      }
    }
  }

  /** Resumes after any failure, including a recreated stream. */
  readClass(from: number, listener: (entry: ClassEntry, number: number) => void): () => void {
    let messages: ConsumerMessages | undefined;
    let open = true;
    let last = from;
    let epoch = "";
    const read = async (): Promise<void> => {
      const { created } = (await (await this.#manager()).streams.info(this.#stream)) as { created: string };
      if (epoch !== "" && epoch !== created) last = 0;
      epoch = created;
      const consumer = await this.#js.consumers.get(this.#stream, { opt_start_seq: last + 1 });
      messages = await consumer.consume({ max_messages: BATCH, abort_on_missing_resource: true });
      for await (const message of messages) {
        if (!open) return;
        last = message.seq;
        const logged = message.json<ClassEntry>();
        const entry = logged.t === "recording" ? await this.#recordings.fetch(logged) : logged;
        if (entry && open) listener(entry, last);
      }
    };
    void (async () => {
      for (let tries = 1; open && !this.#connection.isClosed(); tries++) {
        await read().catch((error: unknown) => {
          // The page itself shows a lost connection.
          if (error instanceof JetStreamApiError && !EXPECTED_READ_ERRORS.has(error.code))
            reportFailure("this device cannot follow the class.", error);
        });
        await backoff(tries);
      }
    })();
    return () => {
      open = false;
      messages?.stop();
    };
  }

  async appendToStudents(entry: StudentEntry): Promise<number> {
    await this.#online;
    this.#connection.publish(this.#students, JSON.stringify(entry));
    return 0;
  }

  readStudents(listener: (entry: StudentEntry, number: number) => void): () => void {
    let number = 0;
    const subscription = this.#connection.subscribe(this.#students, {
      callback(error, message) {
        // Permission errors arrive here.
        const entry = error ? undefined : decodeStudentEntry(message.string());
        if (entry) listener(entry, ++number);
      },
    });
    return () => subscription.unsubscribe();
  }

  /** Asks the leader to step down, even if its page came from another server. */
  requestHandOver(): void {
    this.#connection.publish(`${this.#subject}.lead`, HAND_OVER);
  }

  /** Subscribes to requests for this page to step down. */
  onHandOver(listener: () => void): () => void {
    this.#handOverListeners.add(listener);
    return () => void this.#handOverListeners.delete(listener);
  }

  async #manager() {
    return jetstreamManager(this.#connection, { checkAPI: false });
  }

  /** Avoids a subject rollup, with which nats-server 2.9 makes readers skip other undelivered entries. */
  async #deleteReplaced(kind: string, by: number): Promise<void> {
    const old = this.#newest.get(kind);
    this.#newest.set(kind, by);
    if (old === undefined) return;
    // A failed delete only wastes space.
    await (await this.#manager()).streams.deleteMessage(this.#stream, old, false).catch(() => false);
  }

  async #watch(): Promise<void> {
    let back = (): void => {};
    for await (const { type } of this.#connection.status()) {
      if (type === "reconnect") back();
      else if (type === "disconnect") this.#online = new Promise((resolve) => (back = resolve));
      if (type === "reconnect" || type === "disconnect") this.#onConnected(type === "reconnect");
    }
    this.#onConnected(false);
  }

  /**
   * NATS fails a request immediately if there are no responders. Retries, as the leader may leave without replying.
   */
  async #hasResponder(subject: string): Promise<boolean> {
    let again: ReturnType<typeof setInterval> | undefined;
    return new Promise<boolean>((resolve) => {
      const probe = (): void =>
        void this.#connection.request(subject, "", { timeout: LEADER_TIMEOUT_MS }).then(
          () => resolve(true),
          () => resolve(false),
        );
      again = setInterval(probe, RETRY_MS);
      probe();
    }).finally(() => clearInterval(again));
  }

  /** Rejects if another page leads. */
  async #takeLead(): Promise<void> {
    if (this.#leaderSubscription) return;
    const subject = `${this.#subject}.lead`;
    if (await this.#hasResponder(subject))
      throw new AppendRefusedError("another teacher is leading this class");
    await addStream(await this.#manager(), {
      name: this.#stream,
      subjects: [`${this.#subject}.class.*`],
      allow_rollup_hdrs: true,
      max_age: MAX_AGE_MS * 1e6,
      duplicate_window: DUPLICATE_WINDOW_MS * 1e6,
    });
    await this.#recordings.create(await this.#manager(), MAX_AGE_MS * 1e6);
    this.#leaderSubscription = this.#connection.subscribe(subject, {
      callback: (error, message) => {
        if (error) return;
        if (message.string() === HAND_OVER) for (const listener of this.#handOverListeners) listener();
        else message.respond();
      },
    });
  }
}

function decodeStudentEntry(text: string): StudentEntry | undefined {
  try {
    return parseStudentEntry(JSON.parse(text));
  } catch {
    return undefined;
  }
}
