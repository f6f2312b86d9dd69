/** A second worker that opens a saved session in advance. Its messages are buffered until a client takes it over. */
import type { FromWorker, PageRequest, ToWorker, Visibility } from "../protocol/protocol";
import { offerWorker, takePreparedWorker } from "./prepared-worker";
import { startWorker } from "./start-worker";

export interface PreparedSession {
  /** Resolves to false if the session is invalid, needs consent to run its code, or was discarded first. */
  readonly opened: Promise<boolean>;
  /** Call once `opened` is true. `connect` must start a client, which then receives the buffered messages. */
  readonly handOver: (connect: () => void) => void;
  /** Terminates the worker, unless it was handed over. */
  readonly discard: () => void;
}

/** Differs from the ids of a client, and from that of a spare worker's boot. */
const REQUEST_ID = -1;

export function prepareSession(
  request: Extract<PageRequest, { t: "open" }>,
  needsConsent: boolean,
): PreparedSession {
  const worker = takePreparedWorker() ?? startWorker("prepared session");
  const buffered: MessageEvent<FromWorker>[] = [];
  let isHandedOver = false;
  let settle: (isOpened: boolean) => void;
  const opened = new Promise<boolean>((resolve) => (settle = resolve));
  const discard = (): void => {
    if (!isHandedOver) worker.terminate();
    settle(false);
  };
  worker.onerror = discard;
  worker.onmessage = (event: MessageEvent<FromWorker>) => {
    const { data } = event;
    if (data.t === "reply" && data.id !== REQUEST_ID) return;
    if (data.t === "reply" && data.ok) settle(true);
    else if (data.t === "reply" || data.t === "fatal" || data.t === "consent-request") discard();
    else if (data.t !== "alive") buffered.push(event);
  };
  // Standby clusters wait until the client reports that the tab is visible.
  worker.postMessage({ hidden: true } satisfies Visibility);
  worker.postMessage({ id: REQUEST_ID, request, needsConsent } satisfies ToWorker);
  const handOver = (connect: () => void): void => {
    isHandedOver = true;
    offerWorker(worker);
    connect();
    for (const event of buffered.splice(0)) worker.onmessage?.(event);
  };
  return { opened, handOver, discard };
}
