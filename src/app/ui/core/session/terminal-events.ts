/** Dispatches terminal events from the worker to the terminals on the page. */
import type { TerminalEvent } from "../../../worker/protocol/protocol";

type Listener = (news: TerminalEvent) => void;

const listeners = new Set<Listener>();

export function emitTerminalEvents(news: readonly TerminalEvent[]): void {
  for (const item of news) for (const listener of listeners) listener(item);
}

/** @returns a function that unsubscribes */
export function onTerminalEvent(listener: Listener): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}
