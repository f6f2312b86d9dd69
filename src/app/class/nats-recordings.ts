/**
 * Keeps a class's recordings in a stream of their own, which a new cluster does not clear. The class log then has
 * their parts without data, and a device fetches each part once.
 */
import type { JetStreamClient, JetStreamManager } from "@nats-io/jetstream";
import type { RecordingPart } from "./entry";
import { addStream, reportFailure } from "./nats-streams";
import { natsNamesOf } from "./wire";

/** The class log waits meanwhile. Without the part, the device simulates the slide. */
const FETCH_TIMEOUT_MS = 3000;
/** Each fetch leaves a consumer, which a student may not delete. By default it stays for five minutes. */
const CONSUMER_IDLE_MS = 10_000;

export class NatsRecordings {
  readonly #js: JetStreamClient;
  readonly #stream: string;
  readonly #prefix: string;
  /** The subjects that this page has published or fetched. */
  readonly #known = new Set<string>();
  /** The recording of which a part was missing last. */
  #incomplete = "";

  constructor(js: JetStreamClient, room: string) {
    this.#js = js;
    this.#stream = natsNamesOf(room).recordings;
    this.#prefix = `${natsNamesOf(room).prefix}.recording`;
  }

  /** Call when this page begins to lead. Without the stream, the parts stay in the class log. */
  async create(manager: JetStreamManager, maxAgeNs: number): Promise<void> {
    this.#known.clear();
    const limits = { max_age: maxAgeNs, max_msgs_per_subject: 1 };
    await addStream(manager, { name: this.#stream, subjects: [`${this.#prefix}.>`], ...limits }).catch(
      (error: unknown) => reportFailure("the recordings have no stream of their own.", error),
    );
  }

  /** @returns the entry for the class log */
  async publish(part: RecordingPart): Promise<RecordingPart> {
    const subject = this.#subjectOf(part);
    try {
      if (!this.#known.has(subject)) await this.#js.publish(subject, part.data);
    } catch (error) {
      reportFailure("a recording stays in the class log.", error);
      return part;
    }
    this.#known.add(subject);
    return { ...part, data: "" };
  }

  /** @returns undefined if the device already has the part, or cannot get it */
  async fetch(part: RecordingPart): Promise<RecordingPart | undefined> {
    const subject = this.#subjectOf(part);
    if (part.data !== "") return part;
    if (this.#known.has(subject) || (part.index > 0 && part.id === this.#incomplete)) return undefined;
    const message = await this.#js.consumers
      .get(this.#stream, { filter_subjects: subject, inactive_threshold: CONSUMER_IDLE_MS })
      .then((consumer) => consumer.next({ expires: FETCH_TIMEOUT_MS }))
      .catch((error: unknown) =>
        reportFailure("this device simulates a slide without its recording.", error),
      );
    this.#incomplete = message ? "" : part.id;
    if (!message) return undefined;
    this.#known.add(subject);
    return { ...part, data: message.string() };
  }

  #subjectOf({ id, index }: RecordingPart): string {
    return `${this.#prefix}.${id}.${index}`;
  }
}
