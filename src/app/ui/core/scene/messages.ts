/** Passes the network messages of the displayed scene to the pictures that draw them. */
import type { MessageView } from "../../../../scene/model/network";
import { createEmitter } from "../../../../shared/data/emitter";

const { emit, subscribe } = createEmitter<readonly MessageView[] | null>();

export function addMessages(messages: readonly MessageView[]): void {
  if (messages.length > 0) emit(messages);
}

export const clearMessages = (): void => emit(null);

/** Reports the messages that were just sent, or null if the scene has jumped. The scene follows in the same task. */
export const onMessages = subscribe;
