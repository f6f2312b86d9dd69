/** Runs a background cluster in the calling thread, for Node. */
import "../../../../engine/lazy/whole";
import {
  deliver,
  RewoundError,
  type ClientHandlers,
  type ClusterClient,
  type ReplyTo,
} from "../../../worker/client/client";
import { Session } from "../../../worker/host/session";
import type { PageRequest } from "../../../worker/protocol/protocol";

const TICK_MS = 16;

/** Posts its changes only with responses. */
export function startLocalClient(own: ClientHandlers): ClusterClient {
  let [now, frames, isClosed] = [0, 0, false];
  const emit = (message: Parameters<typeof deliver>[1]): void => deliver(own, message);
  const target = new Session(() => now, emit);
  const flush = (): void => {
    const frame = target.frame(++frames);
    if (frame?.t === "snapshot" || frame?.t === "frame") emit(frame);
    emit({ t: "terminal", news: target.takeTerminalEvents() });
  };
  const send = async <R extends PageRequest>(request: R): Promise<ReplyTo<R>> => {
    await Promise.resolve();
    if (isClosed || request.t === "bridge" || request.t === "focus")
      throw new RewoundError("the worker was ended");
    return new Promise((resolve) => {
      target.handle(request, (value) => {
        flush();
        // The worker responds to each request with its `ReplyTo` type.
        resolve(value as ReplyTo<R>);
      });
      for (; target.moving; now += TICK_MS) target.tick(TICK_MS);
    });
  };
  return { send, close: () => void (isClosed = true) };
}
