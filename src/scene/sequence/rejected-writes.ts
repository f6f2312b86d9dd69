/** Finds writes that an API server rejected. They emit no fact, so they are derived from messages. */
import { baseName } from "../../shared/text/path";
import { at, textIn } from "../../shared/data/record";
import { parsePath } from "../../kubernetes/api/requests/request-info";
import type { Message } from "../../machine/kernel/message";
import { apiCallOf } from "../views/message-view";
import { shortPodName } from "../pod-name";
import { API_SERVER, participantOf, senderOf } from "./lanes";
import { label, type Step } from "./step";

export interface RejectedWrite {
  readonly asked: Step;
  readonly answered: Step;
  readonly path: string;
}

export function rejectedWritesAmong(messages: readonly Message[]): RejectedWrite[] {
  const requests = new Map<unknown, Message>();
  return messages.flatMap((message): RejectedWrite | [] => {
    const { kind, exchange, from, received, dropped } = message;
    if (kind === "request") requests.set(exchange, message);
    const sent =
      kind === "response" && !dropped && baseName(from.name) === API_SERVER && requests.get(exchange);
    if (!sent) return [];
    const {
      request,
      response: { status = 0, body },
    } = apiCallOf(message);
    if (status < 400 || request.method === "GET") return [];
    const { resource, name, subresource, path } = parsePath(request.path);
    const named = shortPodName(name || textIn(at(request.body, "metadata"), "name"));
    const what = `${textIn(request.body, "kind") || resource} ${named}`.trim();
    const verb = request.method === "POST" ? "create" : request.method === "DELETE" ? "delete" : "change";
    const [client, server] = [senderOf(sent.from.id, request, exchange?.call?.round), participantOf(from.id)];
    const requestLabel = label(subresource === "status" ? "status" : verb, what);
    const requestStep: Step = {
      kind: "request",
      at: sent.sent,
      from: client,
      to: server,
      label: requestLabel,
      message: sent,
    };
    const reason = textIn(body, "reason");
    const responseLabel = label(
      reason === "Conflict" ? "conflict" : "refused",
      `${status} ${reason}`,
      textIn(body, "message"),
    );
    return {
      asked: requestStep,
      path,
      answered: {
        kind: "answer",
        at: received,
        from: server,
        to: client,
        label: responseLabel,
        message,
        cause: requestStep,
      },
    };
  });
}
