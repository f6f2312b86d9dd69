/** Formats the request and response behind an arrow. */
import { at, textIn } from "../../shared/data/record";
import type { Cluster } from "../../cluster/cluster";
import type { Message } from "../../machine/kernel/message";
import { requestBehind } from "./lanes";
import type { Step } from "./step";
import type { Detail } from "./types";

const LIMITS = { values: 400, items: 20, letters: 400 };
/** Simulation-internal fields of etcd and Raft messages. */
const BOOKKEEPING: ReadonlySet<string> = new Set(["write", "cause", "quiet"]);

/** JSON of a bounded length. HTTP bodies and API objects are content, and lose only `metadata.managedFields`. */
function jsonOf(value: unknown, isBody = false): string {
  let left = LIMITS.values;
  const cut = (one: unknown, inContent: boolean, name = ""): unknown => {
    if (left-- <= 0 || ArrayBuffer.isView(one)) return "…";
    if (typeof one === "bigint") return String(one);
    if (typeof one === "string" && one.length > LIMITS.letters) return `${one.slice(0, LIMITS.letters)}…`;
    if (typeof one !== "object" || one === null) return one;
    if (Array.isArray(one))
      return [
        ...one.slice(0, LIMITS.items).map((item) => cut(item, inContent)),
        ...(one.length > LIMITS.items ? ["…"] : []),
      ];
    const isContent = inContent || "metadata" in one;
    const isHidden = (key: string): boolean =>
      isContent ? name === "metadata" && key === "managedFields" : BOOKKEEPING.has(key);
    return Object.fromEntries(
      Object.entries(one).flatMap(([key, part]) => (isHidden(key) ? [] : [[key, cut(part, isContent, key)]])),
    );
  };
  return value === undefined ? "" : JSON.stringify(cut(value, isBody), undefined, 2);
}

/** Formats HTTP as start line plus body, and anything else as JSON. */
function textOf(payload: unknown): string {
  const [path, status] = [textIn(payload, "path"), at(payload, "status")];
  const query = Object.entries(at(payload, "query") ?? {})
    .map((pair) => pair.join("="))
    .join("&");
  const head =
    path === ""
      ? typeof status === "number"
        ? `HTTP ${status}`
        : ""
      : `${textIn(payload, "method")} ${path}${query && `?${query}`}`;
  return head === "" ? jsonOf(payload) : `${head}\n${jsonOf(at(payload, "body"), true)}`.trim();
}

function payloadsOf(
  cluster: Cluster,
  { kind, fact, message }: Step,
  messages: readonly Message[],
): readonly unknown[] {
  const responseTo = (request: unknown): unknown =>
    messages.find(
      (one) =>
        one.kind === "response" &&
        !one.dropped &&
        (message ? one.exchange === message.exchange : one.exchange?.request === request),
    )?.payload;
  if (message?.exchange)
    return [message.exchange.request, message.kind === "request" ? responseTo(undefined) : message.payload];
  if (message) {
    // Raft messages have no exchange, so the response is the next message of the matching type in the reverse
    // direction.
    const fits = (request: Message, response: Message): boolean =>
      !request.dropped &&
      request.to === response.from &&
      request.from === response.to &&
      request.received <= response.sent &&
      `${textIn(request.payload, "type")}Resp` === textIn(response.payload, "type");
    return kind === "answer"
      ? [messages.findLast((one) => fits(one, message))?.payload, message.payload]
      : [message.payload, messages.find((one) => fits(message, one))?.payload];
  }
  if (fact?.kind !== "object") return [];
  if (kind === "watch") return [undefined, fact.data.next ?? fact.data.prev];
  const round = requestBehind(cluster, fact);
  return round ? [round.request, responseTo(round.request) ?? round.response] : [];
}

export function detailOf(cluster: Cluster, step: Step, messages: readonly Message[], row: number): Detail {
  const [request, response] = payloadsOf(cluster, step, messages);
  return { row, request: textOf(request), answer: textOf(response) };
}
