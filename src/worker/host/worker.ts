/**
 * The worker's entry point: handles the page's requests, advances time and posts frames. Nothing runs while the
 * cluster is paused and no request is pending.
 */
import { loadPart, SIMULATION_PARTS } from "../../lazy/load";
import { splitIntoChunks } from "../protocol/scene-chunks";
import type { Ack, FromWorker, PageRequest, Ping, ToWorker } from "../protocol/protocol";
import { startBridge, type Bridge } from "./bridge";
import type { ExternalClients } from "./clients";
import { RequestError } from "./request-error";
import { RequestQueue } from "./request-queue";
import { requiredParts } from "./required-parts";
import { Session } from "./session";

const FRAME_MS = 16;

const createSession = (): Session => new Session(() => performance.now(), post);

let session = createSession();
const queue = new RequestQueue(loadPart);
let seq = 0;
let acked = 0;
let last = performance.now();
let timer: ReturnType<typeof setTimeout> | undefined;
let dirty = false;
/** A simulation that threw must not go on. */
let broken = false;
let bridge: Bridge | undefined;

function post(message: FromWorker): void {
  for (const piece of splitIntoChunks(message)) self.postMessage(piece);
}

function fatal(error: unknown): void {
  if (timer !== undefined) clearTimeout(timer);
  timer = undefined;
  broken = true;
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  post({ t: "fatal", error: text });
}

/** Separate from frames, so output is not delayed when the page is not drawing. */
function postTerminalEvents(): void {
  const news = session.takeTerminalEvents();
  if (news.length > 0) post({ t: "terminal", news });
}

/** Posts what changed, unless the page is still busy with the last frame (`force`: even then). */
function postFrame(force = false): void {
  if (!dirty || (acked < seq && !force)) return;
  dirty = false;
  const frame = session.frame(seq + 1);
  if (frame === undefined) return;
  seq++;
  post(frame);
}

function tick(): void {
  timer = undefined;
  const now = performance.now();
  try {
    if (session.tick(now - last)) dirty = true;
    last = now;
    postFrame();
    postTerminalEvents();
  } catch (error) {
    fatal(error);
    return;
  }
  scheduleTick();
}

/** Keeps ticking while the session has work. */
function scheduleTick(): void {
  if (!session.busy || timer !== undefined) return;
  timer = setTimeout(tick, session.moving ? FRAME_MS : 0);
}

function receive(message: ToWorker, loadError: string | undefined): void {
  const { id, request } = message;
  // Discard the old session, including its pace and pending requests.
  if (request.t === "init" && session.cluster !== undefined) session = createSession();
  const reply = (value: unknown): void => {
    // A simulated program may be the caller, and must not be blamed for errors here.
    try {
      // Post the changes before the reply.
      dirty = true;
      postFrame(true);
      postTerminalEvents();
      post({ t: "reply", id, ok: true, value });
      session.rejectStaleRequests();
    } catch (error) {
      fatal(error);
    }
  };
  const refuse = (error: string): void => post({ t: "reply", id, ok: false, error, rewound: true });
  const wasBusy = session.busy;
  const before = session.now;
  try {
    if (loadError !== undefined) throw new RequestError(loadError);
    if (request.t === "bridge" || request.t === "focus") reply(handleBridgeRequest(request));
    else session.handle(request, reply, refuse);
  } catch (error) {
    if (!(error instanceof RequestError)) fatal(error);
    post({ t: "reply", id, ok: false, error: error instanceof Error ? error.message : String(error) });
  }
  // A terminal command may have advanced time without finishing.
  if (session.now !== before) {
    dirty = true;
    postFrame();
  }
  postTerminalEvents();
  if (!wasBusy) last = performance.now();
  scheduleTick();
}

function handleBridgeRequest(request: Extract<PageRequest, { t: "bridge" | "focus" }>): void {
  if (request.t === "focus") bridge?.focus();
  else if (bridge !== undefined) bridge.accept(request.offer);
  else {
    bridge = startBridge(request.origin, request.offer, {
      act: (work) =>
        queue.add({ type: "request", parts: SIMULATION_PARTS, run: (error) => actForClients(work, error) }),
      tell: (state) => post({ t: "bridge", state }),
    });
  }
}

/** Runs an external client's operation and posts its effects. */
function actForClients(work: (clients: ExternalClients) => void, loadError: string | undefined): void {
  if (broken) return;
  try {
    session.clients.problem = loadError;
    work(session.clients);
    dirty = true;
    postFrame();
    postTerminalEvents();
  } catch (error) {
    fatal(error);
  }
}

/** Leaves the network to the page and its first frame. */
const PREFETCH_DELAY_MS = 3000;
let prefetchTimer: ReturnType<typeof setTimeout> | undefined;

self.onmessage = (event: MessageEvent<ToWorker | Ack | Ping>) => {
  const { data } = event;
  if ("ack" in data) {
    acked = data.ack;
    if (dirty) postFrame();
  } else if ("ping" in data) post({ t: "alive" });
  else {
    const { request } = data;
    queue.add({ type: request.t, parts: requiredParts(request), run: (error) => receive(data, error) });
    prefetchTimer ??= setTimeout(() => queue.prefetch(), PREFETCH_DELAY_MS);
  }
};

post({ t: "alive" });
