/** A second worker that opens a saved session in advance. Its messages are buffered until a client takes it over. */
import type {
  ClusterConfig,
  FromWorker,
  HistoryEntry,
  LeaderRun,
  PageRequest,
  ToWorker,
  Visibility,
} from "../protocol/protocol";
import { offerWorker, takeWorker } from "./prepared-worker";

export interface PreparedSession {
  /** Resolves to false if the session is invalid, needs consent to run its code, or was discarded first. */
  readonly opened: Promise<boolean>;
  /** Call once `opened` is true. `connect` must start a client, which then receives the buffered messages. */
  readonly handOver: (connect: () => void) => void;
  /** The run that was opened, for as long as the worker has not been handed over. */
  readonly run: () => { readonly config: ClusterConfig; readonly run: LeaderRun } | undefined;
  /** Gives up the worker, unless it was handed over. */
  readonly discard: () => void;
}

/** Differs from the ids of a client, and from that of a spare worker's boot. */
const REQUEST_ID = -1;

export function prepareSession(
  request: Extract<PageRequest, { t: "open" }>,
  needsConsent: boolean,
): PreparedSession {
  const worker = takeWorker();
  const buffered: FromWorker[] = [];
  let isHandedOver = false;
  let isOpening = true;
  let settle: (isOpened: boolean) => void;
  const opened = new Promise<boolean>((resolve) => (settle = resolve));
  const discard = (): void => {
    settle(false);
    if (isHandedOver) return;
    // A replay cannot be interrupted.
    if (isOpening) worker.terminate();
    else worker.release();
  };
  worker.onError = discard;
  worker.onMessage = (data) => {
    if (data.t === "reply" && data.id !== REQUEST_ID) return;
    if (data.t === "reply" || data.t === "consent-request") isOpening = false;
    if (data.t === "reply" && data.ok) settle(true);
    else if (data.t === "reply" || data.t === "fatal" || data.t === "consent-request") discard();
    else if (data.t !== "alive") buffered.push(data);
  };
  // Standby clusters wait until the client reports that the tab is visible.
  worker.postMessage({ hidden: true } satisfies Visibility);
  worker.postMessage({ id: REQUEST_ID, request, needsConsent } satisfies ToWorker);
  const handOver = (connect: () => void): void => {
    isHandedOver = true;
    offerWorker(worker);
    connect();
    for (const message of buffered.splice(0)) worker.onMessage(message);
  };
  const run: PreparedSession["run"] = () => {
    const snapshot = buffered.find((message) => message.t === "snapshot");
    const entries = buffered.reduce<readonly HistoryEntry[]>(
      (known, message) =>
        message.t === "history" ? [...known.slice(0, message.kept), ...message.entries] : known,
      [],
    );
    // As in the leader's position, only a moment that plays has its detail.
    const detail = request.detail?.beatsFrom && request.detail;
    return snapshot && { config: snapshot.config, run: { entries, time: snapshot.clock.time, detail } };
  };
  return { opened, handOver, run, discard };
}
