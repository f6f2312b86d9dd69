/**
 * The page's client for the worker. Starts it, matches replies to requests, passes snapshots and frames to the
 * store, and acknowledges each once it could be drawn. Reports an unresponsive worker.
 */
import { REDUCED_MOTION_FRAME_MS } from "../../shared/stillness";
import { isStill } from "./stillness";
import type {
  Ack,
  ApiAnswer,
  Completion,
  BridgeState,
  FromWorker,
  HistoryAnswer,
  InsideView,
  GapView,
  SequenceView,
  ObjectsView,
  Inspection,
  LineEnd,
  PageRequest,
  Ping,
  ShellStateAnswer,
  StandAnswer,
  TerminalNews,
  ToWorker,
} from "../protocol/protocol";
import { joinPieces } from "../protocol/pieces";
import { startWorker } from "./start-worker";
import { createWatchdog } from "./watchdog";

/** Response types by request. The page ignores the responses to other requests. */
interface ReplyValues {
  readonly request: ApiAnswer;
  readonly inspect: Inspection | null;
  readonly inside: InsideView | null;
  readonly objects: ObjectsView | null;
  readonly sequence: SequenceView | null;
  readonly gap: GapView | null;
  readonly history: HistoryAnswer;
  readonly save: string;
  /** Time waited (µs) if the step timed out. */
  readonly step: number | undefined;
  readonly shell: LineEnd;
  readonly complete: Completion;
  readonly unfinished: boolean;
  readonly "shell-state": ShellStateAnswer;
  readonly stand: StandAnswer;
}

/** The request was cancelled by a rewind. The user caused that, so it need not be reported. */
export class Rewound extends Error {}

export type ReplyTo<R extends PageRequest> = R["t"] extends keyof ReplyValues ? ReplyValues[R["t"]] : unknown;

export type Snapshot = Extract<FromWorker, { t: "snapshot" }>;
export type Frame = Extract<FromWorker, { t: "frame" }>;
export type HistoryNews = Extract<FromWorker, { t: "history" }>;
export type BranchNews = Extract<FromWorker, { t: "branches" }>;
export type FilmPart = Extract<FromWorker, { t: "film" }>;
export type Foreseen = Extract<FromWorker, { t: "foreseen" }>;
export type Fatal = Extract<FromWorker, { t: "fatal" }>;

export interface ClientHandlers {
  readonly snapshot: (snapshot: Snapshot) => void;
  readonly frame: (frame: Frame) => void;
  readonly terminal: (news: readonly TerminalNews[]) => void;
  readonly history: (news: HistoryNews) => void;
  readonly branches: (news: BranchNews) => void;
  readonly film: (part: FilmPart) => void;
  /** Reports the virtual time that a replay has reached. */
  readonly reached: (time: number) => void;
  readonly foreseen: (news: Foreseen) => void;
  readonly fatal: (fatal: Fatal) => void;
  /** Called when the worker becomes unresponsive, and when it recovers. */
  readonly silent: (silent: boolean) => void;
  readonly bridge: (state: BridgeState) => void;
}

export interface ClusterClient {
  /** Rejects with the worker's error message, or if the worker has exited. */
  readonly send: <R extends PageRequest>(request: R) => Promise<ReplyTo<R>>;
  /** Terminates the worker and rejects pending requests. */
  readonly close: () => void;
}

/** Requests that, if valid, move the cluster to another instant. */
const LEAVES: ReadonlySet<PageRequest["t"]> = new Set(["undo", "restart", "go"]);

interface Waiting {
  readonly t: PageRequest["t"];
  readonly resolve: (value: never) => void;
  readonly reject: (error: Error) => void;
}

type Reply = Extract<FromWorker, { t: "reply" }>;
type Piece = Extract<FromWorker, { t: "part" }>;

/** Rejects pending API requests as soon as a seek starts, so later requests do not wait for them. */
function leaveTime(waiting: Map<number, Waiting>): void {
  for (const [id, { t, reject }] of waiting) {
    if (t !== "request") continue;
    waiting.delete(id);
    reject(new Rewound("time goes back to before this was asked"));
  }
}

function settle(waiting: Map<number, Waiting>, reply: Reply): void {
  const entry = waiting.get(reply.id);
  waiting.delete(reply.id);
  if (reply.ok) entry?.resolve(reply.value as never);
  else entry?.reject(reply.rewound === true ? new Rewound(reply.error) : new Error(reply.error));
}

export function deliver(handlers: ClientHandlers, message: Exclude<FromWorker, Reply | Fatal | Piece>): void {
  switch (message.t) {
    case "snapshot":
      handlers.snapshot(message);
      return;
    case "frame":
      handlers.frame(message);
      return;
    case "terminal":
      handlers.terminal(message.news);
      return;
    case "history":
      handlers.history(message);
      return;
    case "branches":
      handlers.branches(message);
      return;
    case "film":
      handlers.film(message);
      return;
    case "foreseen":
      handlers.foreseen(message);
      return;
    case "bridge":
      handlers.bridge(message.state);
      return;
    // Only scenario workers send this.
    case "progress":
      return;
    case "alive":
      if (message.at !== undefined) handlers.reached(message.at);
  }
}

/** Reports the page's visibility now and on every change. @returns a function that unsubscribes */
function onLook(tell: (visible: boolean) => void): () => void {
  const look = (): void => tell(!document.hidden);
  look();
  document.addEventListener("visibilitychange", look);
  return () => document.removeEventListener("visibilitychange", look);
}

/** A hidden tab draws no frames; it acknowledges at this interval (ms) so that the store stays roughly fresh. */
const HIDDEN_ACK_MS = 250;

function whenDrawn(then: () => void): void {
  if (document.hidden) setTimeout(then, HIDDEN_ACK_MS);
  else if (isStill()) setTimeout(then, REDUCED_MOTION_FRAME_MS);
  else requestAnimationFrame(then);
}

/** Starts a worker that waits for `init`. */
export function startClient(handlers: ClientHandlers): ClusterClient {
  const worker = startWorker("cluster");
  const waiting = new Map<number, Waiting>();
  let nextId = 1;
  let closed = false;
  let flows = false;

  const post = (message: ToWorker | Ack | Ping): void => {
    if (closed) return;
    worker.postMessage(message);
    watchdog.sent();
  };
  const watchdog = createWatchdog(() => post({ ping: true }), handlers.silent);
  const lookAway = onLook(watchdog.looked);

  const close = (reason: string): void => {
    if (closed) return;
    closed = true;
    worker.terminate();
    watchdog.stop();
    lookAway();
    for (const { reject } of waiting.values()) reject(new Error(reason));
    waiting.clear();
  };

  const fail = (fatal: Fatal): void => {
    if (closed) return;
    close(fatal.error);
    handlers.fatal(fatal);
  };

  const join = joinPieces();
  worker.onmessage = ({ data: piece }: MessageEvent<FromWorker>) => {
    // Ignore messages that were in flight when the worker was terminated.
    if (closed) return;
    const data = join(piece);
    if (data === undefined) return;
    if ("clock" in data) flows = data.clock.playing;
    const isPong = data.t === "alive" && data.at === undefined;
    watchdog.heard(isPong && !flows && waiting.size === 0 ? "rest" : "more");
    if (data.t === "fatal") fail(data);
    else if (data.t === "reply") settle(waiting, data);
    else deliver(handlers, data);
    if ("seq" in data) whenDrawn(() => post({ ack: data.seq }));
  };
  worker.onerror = (event: ErrorEvent) => {
    fail({ t: "fatal", error: event.message || "the worker could not start" });
  };

  return {
    send(request) {
      if (closed) return Promise.reject(new Error("the worker is not running"));
      const id = nextId++;
      const { t } = request;
      if (LEAVES.has(t)) leaveTime(waiting);
      return new Promise((resolve, reject) => {
        waiting.set(id, { t, resolve: resolve as Waiting["resolve"], reject });
        post({ id, request });
      });
    },
    close: () => close("the worker was ended"),
  };
}
