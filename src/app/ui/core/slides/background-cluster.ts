/** A paused cluster in a worker of its own, which the page drives but never shows. */
import { LESSON_SESSION } from "../../../../shared/contracts/shell-sessions";
import { moveMessages } from "../../../i18n/moves";
import type { ClusterClient, StartClient } from "../../../worker/client/client";
import type {
  CaptionView,
  ClockView,
  HistoryEntry,
  PageRequest,
  PodView,
  Scene,
} from "../../../worker/protocol/protocol";
import type { OpeningMessage, SlideRecording } from "../../../worker/protocol/slide-recording";
import type { LineResult } from "../moves/lesson-shell";
import { LESSON_WAIT_TIMEOUT } from "../moves/moves";
import { applyDelta, fromSnapshot, type IndexedScene } from "../scene/indexed-scene";
import type { Instant } from "../scene/recording";
import { startBackgroundClient } from "../session/worker-connection";

/** Terminal columns. Wide, so that no program cuts or wraps its lines. */
const WIDTH = 160;

type LineOptions = Partial<Pick<Extract<PageRequest, { t: "shell" }>, "setup" | "hidden" | "byUser">>;

export interface TypedLine {
  readonly at: number;
  readonly line: string;
}

let startClient: StartClient = (handlers) => startBackgroundClient(handlers);

/** Replaces the page's workers, for a program in Node. */
export const startClustersWith = (start: StartClient): void => void (startClient = start);

const ignore = (): void => undefined;

export class BackgroundCluster {
  readonly client: ClusterClient;
  readonly history: HistoryEntry[] = [];
  /** The name that the picture shows for each pod so far, by its full name. */
  readonly shortNames = new Map<string, string>();
  /** The commands that the moves have typed, without secret values. */
  readonly typed: TypedLine[] = [];
  /** A controller's code was about to start, and was not allowed to. */
  hasRefusedCode = false;
  readonly #captions: CaptionView[] = [];
  #folded: IndexedScene | undefined;
  #clock: ClockView | undefined;
  #line = { id: "", printed: "", stdout: "" };
  /** Set while `open` waits. */
  #opening: OpeningMessage[] | undefined;

  /** @param needsConsent refuses to run a controller's code, since nobody would see a prompt */
  constructor(needsConsent: boolean) {
    const keep = (message: OpeningMessage): void => void this.#opening?.push(message);
    this.client = startClient({
      branches: keep,
      recording: keep,
      reached: ignore,
      seeking: ignore,
      clientWaiting: ignore,
      foreseen: ignore,
      fatal: ignore,
      silent: ignore,
      bridge: ignore,
      snapshot: (snapshot) => {
        keep(snapshot);
        const { scene, clock } = snapshot;
        [this.#folded, this.#clock] = [fromSnapshot(scene), clock];
        this.#notePods(Object.values(scene.pods));
      },
      frame: (frame) => {
        keep(frame);
        const { passed = [], delta: last, clock } = frame;
        for (const { delta } of [...passed, { delta: last }]) {
          if (this.#folded) applyDelta(this.#folded, delta);
          this.#notePods(delta.upsert.pods ?? []);
          for (const { key, values, at } of delta.captions ?? [])
            if (key === "you-typed") this.typed.push({ at, line: values.line });
          this.#captions.push(
            ...(delta.captions ?? []).filter(({ weight, background }) => weight > 0 && !background),
          );
        }
        this.#clock = clock;
      },
      history: ({ kept, entries }) => void this.history.splice(kept, Infinity, ...entries),
      terminal: (events) => {
        for (const event of events)
          if (event.t === "started") this.#line = { id: event.id, printed: "", stdout: "" };
          else if (event.t === "output" && event.id === this.#line.id) {
            this.#line.printed += event.text;
            if (event.stream === "out") this.#line.stdout += event.text;
          }
      },
      sandbox: {
        needsConsent: () => needsConsent,
        requestConsent: () => {
          this.hasRefusedCode = true;
          return Promise.resolve("none");
        },
        onLoadError: ignore,
      },
    });
  }

  #notePods(pods: readonly PodView[]): void {
    for (const { name, shortName } of pods) this.shortNames.set(name, shortName);
  }

  /** Changes in place. */
  get scene(): Scene {
    if (!this.#folded) throw new Error("the background cluster has not started");
    return this.#folded.scene;
  }

  get time(): number {
    return this.#clock?.time ?? 0;
  }

  get now(): Instant {
    return { time: this.time, done: this.history.length };
  }

  /** @returns a function that lists the main captions since this call */
  watchCaptions(): () => readonly CaptionView[] {
    const from = this.#captions.length;
    return () => this.#captions.slice(from);
  }

  get isStoryOver(): boolean {
    return this.#clock?.storyOver === true;
  }

  /** Replays a session, or ends the recording of the moves. @returns all that a page needs to show the result */
  async open(
    request: Extract<PageRequest, { t: "open" | "record" }>,
  ): Promise<Omit<SlideRecording, "responses">> {
    const messages: OpeningMessage[] = (this.#opening = []);
    await this.client.send(request);
    const position = await this.client.send({ t: "stand" });
    this.#opening = undefined;
    const branch = messages.find((message) => message.t === "snapshot")?.branch ?? 0;
    return {
      position,
      messages: [{ t: "history", branch, kept: 0, entries: [...this.history] }, ...messages],
    };
  }

  async runFor(duration: number): Promise<void> {
    await this.client.send({ t: "run-until", time: this.time + Math.round(duration) });
  }

  /** Advances time until the command exits. Interrupts one that waits for input, or runs without an end. */
  async typeLine(line: string, options: LineOptions): Promise<LineResult> {
    const { send } = this.client;
    let end: Pick<LineResult, "code" | "pipeCodes"> | undefined;
    const request = {
      t: "shell",
      session: LESSON_SESSION,
      line,
      width: WIDTH,
      isOnSlide: true,
      ...options,
    } as const;
    // If the request fails, so does the next one.
    send(request).then(({ code, pipeCodes }) => (end = { code, pipeCodes }), ignore);
    await send({ t: "pause", drain: LESSON_WAIT_TIMEOUT });
    const { id, printed, stdout } = this.#line;
    if (end !== undefined) return { ...end, printed, stdout };
    await send({ t: "shell-input", id, input: { kind: "interrupt" } });
    return { code: 1, printed: moveMessages().unfinished, stdout };
  }
}
