import { NODE_RULES } from "../../shared/contracts/stage-symbols";
import { afterFirst, baseName } from "../../shared/text/path";
import { PORTS } from "../../shared/kubernetes/ports";
import type { ApiRequest, ApiResponse, WatchEvent } from "../../shared/http/http";
import type { ApiObject } from "../../kubernetes/api/types";
import type { Exchange } from "../../machine/kernel/connection";
import type { Message } from "../../machine/kernel/message";
import type { Process } from "../../machine/kernel/process";
import type { Stopped } from "../../kubernetes/node/policy/stopped";
import type { MessageType } from "../../kubernetes/raft/types";
import type { MessageShape, MessageToken, MessageView } from "../model/network";
import { raftToken, requestToken, watchToken, type ApiTarget } from "./message-token";

/** Component ports, keyed by process name and port, since another program may use the same port on another host. */
const listenerOf = new Map(Object.values(PORTS).map((each) => [`${each.by} ${each.port}`, each]));
/** The host that represents the end users of the cluster's applications. */
const USERS = "users";

interface MessageStyle {
  readonly shape: MessageShape;
  readonly code: number;
  readonly label: string;
  readonly subject: string;
  readonly token?: MessageToken | undefined;
}

/** Builds the view of a network message. The payload type follows from the listening component (`PORTS`). */
export function messageView(m: Message): MessageView | undefined {
  if (m.kind === "syn") return stoppedView(m);
  if (m.to === undefined && m.kind !== "datagram") return undefined;
  return viewOf(m, m.to === undefined ? peerOf(m) : endpoint(m.to), styleOf(m));
}

/** The node whose rules replaced the address that a client dialled: the first node on the connection's route. */
function translatingNode({ exchange }: Message): string | undefined {
  const { ip = "", server, route = [] } = exchange?.connection ?? {};
  if (!server || server.ip === ip || ip.startsWith("127.")) return undefined;
  return route.find(({ packetRules }) => packetRules !== undefined)?.name;
}

function viewOf(m: Message, to: string, { shape, code, label, subject, token }: MessageStyle): MessageView {
  const via: string[] = [];
  for (let i = 1; i < m.route.length - 1; i++) {
    const name = m.route[i]?.name ?? "";
    if (name !== m.from.host.name && name !== via.at(-1)) via.push(name);
  }
  const node = shape === "traffic" || shape === "call" ? translatingNode(m) : undefined;
  if (node !== undefined && !via.includes(node)) via.push(node);
  const { id, cause, sent, dropped, quiet } = m;
  const received = Math.max(m.received, sent);
  return {
    id,
    cause,
    from: endpoint(m.from),
    to,
    via,
    sent,
    received,
    shape,
    code,
    dropped,
    quiet,
    label,
    subject,
    ...(token && { token }),
  };
}

/** A connection blocked by a firewall, drawn as stopping at the node's packet rules or just before the target pod. */
function stoppedView(m: Message): MessageView {
  const { way, policies } = m.payload as Stopped;
  const by = policies.map(afterFirst);
  const at = way === "Egress" ? "sender" : "receiver";
  const to = at === "sender" || m.to === undefined ? `${m.route.at(-1)?.name}/${NODE_RULES}` : endpoint(m.to);
  const look = {
    shape: isUserTraffic(m) ? "traffic" : "call",
    code: 0,
    label: by.join(", "),
    subject: "",
  } as const;
  return { ...viewOf(m, to, look), stopped: { by, at } };
}

function endpoint(p: Process): string {
  return p.id;
}

/** Datagrams go between etcd members, to the last host of the route. */
const peerOf = ({ route }: Message): string => `${route.at(-1)?.name ?? ""}/${PORTS.etcdPeers.by}`;

function styleOf(m: Message): MessageStyle {
  if (m.kind === "datagram") return raftStyle(m);
  const server = (m.exchange?.connection.server ?? m.to)?.name ?? "";
  const listener = listenerOf.get(`${baseName(server)} ${m.port}`);
  switch (listener?.protocol) {
    case "api":
      return apiStyle(m);
    case "etcd":
      return etcdStyle(m);
    case "cri":
      return { shape: "cri", code: 0, label: criLabel(m), subject: "" };
    default:
      return callStyle(m, listener?.by ?? `port ${m.port}`);
  }
}

/** Style of a generic call, for which only the destination and whether it is user traffic are known. */
function callStyle(m: Message, what: string): MessageStyle {
  if (isUserTraffic(m)) return { shape: "traffic", code: statusCode(m), label: m.kind, subject: "" };
  return { shape: "call", code: statusCode(m), label: `${m.kind} · ${what}`, subject: "" };
}

/** The request that opened the message's exchange. */
const requestOf = ({ exchange }: Message): unknown => (exchange as Exchange | undefined)?.request;

/** True for messages to or from the users host, and those that a proxy forwards for it (X-Forwarded-For). */
function isUserTraffic(m: Message): boolean {
  const { from, to } = m;
  if (from.host.name === USERS || to?.host.name === USERS) return true;
  const { headers } = (requestOf(m) ?? {}) as Partial<ApiRequest>;
  const ip = headers?.["x-forwarded-for"];
  return ip !== undefined && from.host.kernel.network.hosts.get(USERS)?.ip === ip;
}

/** Decodes a message to or from an API server. `response` is meaningful only for response messages. */
export const apiCallOf = (m: Message): { request: ApiRequest; response: Partial<ApiResponse> } => ({
  request: requestOf(m) as ApiRequest,
  response: (m.payload ?? {}) as Partial<ApiResponse>,
});

function apiStyle(m: Message): MessageStyle {
  const { request, response } = apiCallOf(m);
  const isStreamData = m.kind === "input" || typeof m.payload === "string" || isExecFrame(m.payload);
  if (m.kind !== "response" && isStreamData) {
    const subject = pathSubject(request);
    return { shape: m.kind === "input" ? "write" : "watch", code: 0, label: subject, subject };
  }
  if (m.kind === "stream") {
    const event = m.payload as WatchEvent<ApiObject>;
    const meta = event.object?.metadata;
    const subject = meta === undefined ? "" : subjectOf(request.path, meta.namespace, meta.name);
    const rev = meta?.resourceVersion === undefined ? "" : ` · rev ${meta.resourceVersion}`;
    return {
      shape: "watch",
      code: 0,
      label: `${event.type} ${subject}${rev}`,
      subject,
      token: watchToken(event),
    };
  }
  const subject = pathSubject(request);
  if (m.kind === "response" || m.kind === "end") {
    const { status: code = 200, body } = response;
    const rev = revisionOf(body);
    return { shape: "response", code, label: `${code} ${request.method} ${subject}${rev}`, subject };
  }
  const reading = request.method === "GET";
  const verb = reading && request.query["watch"] === "true" ? "WATCH" : request.method;
  const token = requestToken(request, targetOf(request));
  return { shape: reading ? "read" : "write", code: 0, label: `${verb} ${subject}`, subject, token };
}

/** Exec frames have a channel; watch events do not. */
function isExecFrame(payload: unknown): boolean {
  return typeof payload === "object" && payload !== null && "channel" in payload;
}

function revisionOf(body: unknown): string {
  const rev = (body as ApiObject | undefined)?.metadata?.resourceVersion;
  return rev === undefined ? "" : ` · rev ${rev}`;
}

function targetOf({ path }: ApiRequest): ApiTarget {
  const parts = path.split("/").filter((p) => p !== "");
  const rest = parts[0] === "api" ? parts.slice(2) : parts[0] === "apis" ? parts.slice(3) : parts;
  const isNamespaced = rest[0] === "namespaces" && rest.length > 2;
  const [resource = path, name, sub] = isNamespaced ? rest.slice(2) : rest;
  return { resource, namespace: isNamespaced ? rest[1] : undefined, name, sub };
}

/** `/apis/apps/v1/namespaces/default/deployments/web/scale` → `deployments/default/web scale`. */
function pathSubject(request: ApiRequest): string {
  const { resource, namespace, name, sub } = targetOf(request);
  return [resource, namespace, name].filter((part) => part !== undefined).join("/") + (sub ? ` ${sub}` : "");
}

function subjectOf(path: string, namespace: string | undefined, name: string | undefined): string {
  const parts = path.split("/");
  const at = parts.indexOf("namespaces");
  const resource = (at >= 0 && parts.length > at + 2 ? parts[at + 2] : parts.at(-1)) ?? "";
  return namespace === undefined ? `${resource}/${name ?? ""}` : `${resource}/${namespace}/${name ?? ""}`;
}

function etcdStyle(m: Message): MessageStyle {
  const { method: op } = requestOf(m) as { readonly method: string };
  if (m.kind === "stream")
    return { shape: "watch", code: 0, label: "watch event", subject: "", token: { kind: "watch" } };
  if (m.kind === "response") return { shape: "response", code: 0, label: `${op} done`, subject: "" };
  if (op === "txn") return { shape: "write", code: 0, label: op, subject: "", token: { kind: "store" } };
  return { shape: "read", code: 0, label: op, subject: "" };
}

function raftStyle(m: Message): MessageStyle {
  const raft = m.payload as {
    type: MessageType;
    term: number;
    reject?: boolean;
    entries?: readonly unknown[];
  };
  const reply =
    raft.type.endsWith("Response") || raft.type.endsWith("-response") || raft.type.endsWith("Resp");
  const n = raft.entries?.length ?? 0;
  const label = `${raft.type} · term ${raft.term}${n > 0 ? ` · ${n} ${n === 1 ? "entry" : "entries"}` : ""}`;
  const beat = raft.type.toLowerCase().includes("heartbeat");
  return {
    shape: beat ? "heartbeat" : reply ? "raft-reply" : "raft",
    code: reply ? (raft.reject ? -1 : 1) : 0,
    label,
    subject: "",
    token: raftToken(raft.type, n, raft.reject === true),
  };
}

function criLabel(m: Message): string {
  const request = requestOf(m) as { method?: string; type?: string; op?: string };
  const name = request.method ?? request.type ?? request.op ?? "CRI";
  return m.kind === "response" ? `${name} done` : name;
}

function statusCode(m: Message): number {
  return m.kind === "response" ? ((m.payload as { status?: number } | undefined)?.status ?? 0) : 0;
}
