/**
 * Class logs in NATS, proxied by the page's server. The console log stays on that server, like the teacher's
 * console. Leadership is decided in NATS, since a class may have several servers. The NATS client is loaded lazily.
 */
import { ConnectionState } from "./connection-state";
import type { ClassEntry, StudentEntry } from "./entry";
import { AppendRefusedError } from "./memory-log";
import type { ClassLogs, Log } from "./log";
import type { NatsClient } from "./nats-client";
import type { ClassOffer, NatsOffer } from "../../shared/contracts/class-offer";
import { ServerLogs } from "./server-logs";
import { NATS_PATH } from "./wire";

/** Initial and maximum retry delay. */
const RETRY_MS = 1000;
const RETRY_MAX_MS = 10_000;

const NO_CONSOLE_LOG: ClassLogs["desk"] = {
  append: async () => Promise.reject(new AppendRefusedError("only the teacher can write to this log")),
  read: () => () => {},
};

export class NatsLogs implements ClassLogs {
  readonly class: Log<ClassEntry> = {
    append: async (entry, after) => (await this.#client).appendToClass(entry, after),
    read: (from, listener) => this.#subscribe((client) => client.readClass(from, listener)),
  };
  readonly students: Log<StudentEntry> = {
    append: async (entry) => (await this.#client).appendToStudents(entry),
    read: (_from, listener) => this.#subscribe((client) => client.readStudents(listener)),
  };
  readonly desk: ClassLogs["desk"];

  readonly #serverLogs: ServerLogs | undefined;
  readonly #client: Promise<NatsClient>;
  readonly #connected = new ConnectionState();
  #reachesNats = false;
  #reachesServer = false;
  #closed = false;

  constructor(origin: string, offer: NatsOffer, { role, token }: Pick<ClassOffer, "role" | "token">) {
    this.#serverLogs = role === "student" ? undefined : new ServerLogs(origin, token);
    this.desk = this.#serverLogs ? this.#consoleLogOf(this.#serverLogs) : NO_CONSOLE_LOG;
    this.#serverLogs?.onConnected((connected) => {
      this.#reachesServer = connected;
      this.#updateConnected();
    });
    this.#client = this.#connect(origin.replace(/^http/, "ws") + NATS_PATH, offer, token);
  }

  onConnected(listener: (connected: boolean) => void): () => void {
    return this.#connected.listen(listener);
  }

  close(): void {
    this.#closed = true;
    this.#connected.close();
    this.#serverLogs?.close();
    void this.#client.then(async (client) => client.close());
  }

  async #connect(server: string, offer: NatsOffer, token: string): Promise<NatsClient> {
    for (let pause = RETRY_MS; ; pause = Math.min(2 * pause, RETRY_MAX_MS)) {
      try {
        const { connectNats } = await import("./nats-client");
        return await connectNats(server, offer, token, (connected) => {
          this.#reachesNats = connected;
          this.#updateConnected();
        });
      } catch {
        // Jitter keeps a whole class from reconnecting at once.
        await new Promise((resolve) => setTimeout(resolve, pause * (0.5 + Math.random() / 2)));
        // No caller needs the client after closing.
        if (this.#closed) return new Promise(() => {});
      }
    }
  }

  /** Requires both connections: a restarted server no longer knows its teacher, even if NATS is reachable. */
  #updateConnected(): void {
    this.#connected.set(this.#reachesNats && (this.#serverLogs === undefined || this.#reachesServer));
  }

  #consoleLogOf({ desk }: ServerLogs): ClassLogs["desk"] {
    return {
      append: async (entry) => {
        if (entry.t !== "do" || entry.deed !== "hand-over") return desk.append(entry);
        (await this.#client).requestHandOver();
        return 0;
      },
      read: (from, listener) => {
        const ends = [
          desk.read(from, listener),
          this.#subscribe((client) => client.onHandOver(() => listener({ t: "do", deed: "hand-over" }, 0))),
        ];
        return () => ends.forEach((end) => end());
      },
    };
  }

  #subscribe(read: (client: NatsClient) => () => void): () => void {
    const stop = this.#client.then(read);
    return () => void stop.then((end) => end());
  }
}
