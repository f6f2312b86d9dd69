/** Decides what the canvas shows for a message. */
import type { MessageView } from "../../../../worker/protocol/protocol";

export type MarkKind = "request" | "lost" | "blocked";

const HTTP_ERROR = 400;

/** Messages with the same key share a mark. A user's request shows once its response proves that it has succeeded. */
export function markOf(message: MessageView): { readonly kind: MarkKind; readonly key: string } | undefined {
  const { id, shape, code, from, to, quiet, dropped, stopped } = message;
  // The users' traffic is quiet too, since it never ends.
  if (shape !== "traffic" && (shape !== "call" || quiet)) return undefined;
  if (stopped) return { kind: "blocked", key: `${stopped.at === "sender" ? from : to} ${stopped.by.join()}` };
  if (shape === "call") return dropped ? { kind: "lost", key: `${from}>${to}` } : undefined;
  return !dropped && code > 0 && code < HTTP_ERROR ? { kind: "request", key: `${id}` } : undefined;
}
