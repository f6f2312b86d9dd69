/** Passes the network messages of the displayed scene to the pictures that draw them. */
import type { MessageView } from "../../../../scene/model/network";

/** Gets the messages that were just sent, or null if the scene has jumped. The scene follows in the same task. */
type MessageListener = (sent: readonly MessageView[] | null) => void;

const listeners = new Set<MessageListener>();

export function addMessages(messages: readonly MessageView[]): void {
  if (messages.length > 0) for (const listener of listeners) listener(messages);
}

export function clearMessages(): void {
  for (const listener of listeners) listener(null);
}

/** @returns a function that unsubscribes */
export function onMessages(listener: MessageListener): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}
