/** Network messages that the stage may have to draw, oldest first. The oldest are dropped at the limit. */
import type { MessageView } from "../../../../scene/model/network";

const MAX_MESSAGES = 1200;
let buffered: MessageView[] = [];
let listeners: (() => void)[] = [];

export function addMessages(messages: readonly MessageView[]): void {
  if (messages.length === 0) return;
  buffered =
    buffered.length + messages.length > MAX_MESSAGES
      ? [...buffered, ...messages].slice(-MAX_MESSAGES)
      : buffered.concat(messages);
  for (const listener of listeners) listener();
}

export function clearMessages(): void {
  buffered = [];
  for (const listener of listeners) listener();
}

/** Drops messages received before `time` (µs). */
export function forgetArrived(time: number): void {
  if (buffered.some((message) => message.received < time))
    buffered = buffered.filter((message) => message.received >= time);
}

export const bufferedMessages = (): readonly MessageView[] => buffered;

/** @returns a function that unsubscribes */
export function onMessages(listener: () => void): () => void {
  listeners.push(listener);
  return () => {
    listeners = listeners.filter((other) => other !== listener);
  };
}
