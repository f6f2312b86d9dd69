/**
 * Class logs in NATS, proxied by the page's server. The console log stays on that server, like the teacher's
 * console. Leadership is decided in NATS, since a class may have several servers. The NATS client is loaded lazily.
 */
import { Connected } from "./connected";
import type { ClassEntry, StudentEntry } from "./entry";
import { Refused } from "./kept-log";
import type { ClassLogs, Log } from "./log";
import type { NatsClient } from "./nats-client";
import type { NatsOffer } from "./offer";
import { ServerLogs } from "./server-logs";
import { NATS_PATH } from "./wire";

/** Initial and maximum retry delay. */
const RETRY_MS = 1000;
const RETRY_MAX_MS = 10_000;

const NO_DESK: ClassLogs["desk"] = {
  append: async () => Promise.reject(new Refused("only the teacher writes this")),
  read: () => () => {},
};

export class NatsLogs implements ClassLogs {
  readonly class: Log<ClassEntry> = {
    append: async (entry, after) => (await this.#client).appendToClass(entry, after),
    read: (from, heard) => this.#reading((client) => client.readClass(from, heard)),
  };
  readonly students: Log<StudentEntry> = {
    append: async (entry) => (await this.#client).appendToStudents(entry),
    read: (_from, heard) => this.#reading((client) => client.readStudents(heard)),
  };
  readonly desk: ClassLogs["desk"];

  readonly #own: ServerLogs | undefined;
  readonly #client: Promise<NatsClient>;
  readonly #connected = new Connected();
  #reachesNats = false;
  #reachesOwn = false;
  #closed = false;

  /** @param token the teacher's token, for the console log */
  constructor(origin: string, offer: NatsOffer, token?: string) {
    this.#own = token === undefined ? undefined : new ServerLogs(origin, token);
    this.desk = this.#own ? this.#deskOf(this.#own) : NO_DESK;
    this.#own?.onConnected((connected) => {
      this.#reachesOwn = connected;
      this.#tell();
    });
    this.#client = this.#connect(origin.replace(/^http/, "ws") + NATS_PATH, offer);
  }

  onConnected(tell: (connected: boolean) => void): () => void {
    return this.#connected.listen(tell);
  }

  close(): void {
    this.#closed = true;
    this.#connected.close();
    this.#own?.close();
    void this.#client.then(async (client) => client.close());
  }

  async #connect(server: string, offer: NatsOffer): Promise<NatsClient> {
    for (let pause = RETRY_MS; ; pause = Math.min(2 * pause, RETRY_MAX_MS)) {
      try {
        const { connectNats } = await import("./nats-client");
        return await connectNats(server, offer, (connected) => {
          this.#reachesNats = connected;
          this.#tell();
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
  #tell(): void {
    this.#connected.set(this.#reachesNats && (this.#own === undefined || this.#reachesOwn));
  }

  #deskOf({ desk }: ServerLogs): ClassLogs["desk"] {
    return {
      append: async (entry) => {
        if (entry.t !== "do" || entry.deed !== "hand-over") return desk.append(entry);
        (await this.#client).askToHandOver();
        return 0;
      },
      read: (from, heard) => {
        const ends = [
          desk.read(from, heard),
          this.#reading((client) => client.onHandOver(() => heard({ t: "do", deed: "hand-over" }, 0))),
        ];
        return () => ends.forEach((end) => end());
      },
    };
  }

  #reading(read: (client: NatsClient) => () => void): () => void {
    const stop = this.#client.then(read);
    return () => void stop.then((end) => end());
  }
}
