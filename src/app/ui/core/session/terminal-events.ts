/** Dispatches terminal events from the worker to the terminals on the page. */
import { createEmitter } from "../../../../shared/data/emitter";
import type { TerminalEvent } from "../../../worker/protocol/protocol";

const { emit, subscribe } = createEmitter<TerminalEvent>();

export function emitTerminalEvents(news: readonly TerminalEvent[]): void {
  for (const item of news) emit(item);
}

export const onTerminalEvent = subscribe;
