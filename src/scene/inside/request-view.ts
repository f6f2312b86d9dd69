/** The view of one API request: the gates that it has passed, and its current state. */
import { at, isRecord, listIn, textIn } from "../../shared/data/record";
import type { Gate, RecordedResponse, RequestRound } from "../../kubernetes/apiserver/request-round";
import { installerOf } from "../../cluster/bootstrap/installer";
import { shortPodName } from "../pod-name";
import type { GateView, RequestBlocker, RequestBrief, RequestView } from "./apiserver-types";
import { mutationsOf } from "./mutations";

const GATES: readonly Gate[] = [
  "authentication",
  "authorization",
  "mutation",
  "validation",
  "admission",
  "storage",
  "watch",
];
const READS: ReadonlySet<string> = new Set(["get", "list", "watch", "head"]);
const MALFORMED: ReadonlySet<number> = new Set([400, 405, 406, 413, 415, 422]);

export const isRead = ({ info }: RequestRound): boolean => READS.has(info.verb);
export const isOperatorRequest = ({ client }: RequestRound): boolean => client.host.kind === "workstation";

type Stop = readonly [gate: Gate, why: RequestBlocker, plugin?: string];

const atPlugin = (gate: Gate, plugin: string): Stop => [
  gate,
  plugin === "ResourceQuota" ? "quota" : plugin.endsWith("Webhook") ? "webhook" : "plugin",
  plugin,
];

/** True if the request's last call went to etcd and has no successful response. */
export function isBlockedByEtcd({ calls }: RequestRound, time: number): boolean {
  const last = calls.findLast((call) => call.at <= time);
  if (!last || !/^(?:txn|range|lease)/.test(textIn(last.request, "method"))) return false;
  return (last.respondedAt ?? Infinity) > time || at(last.response, "value.ok") !== true;
}

function refusalOf(round: RequestRound, { status, reason, causes }: RecordedResponse): Stop {
  const { sender, grant, verdict, steps, info } = round;
  const last = steps.at(-1);
  if (!sender) return ["authentication", "stranger"];
  if (!grant) return ["authorization", status === 403 ? "forbidden" : status === 429 ? "busy" : "other"];
  if (last && verdict?.code === status) return atPlugin(last.gate, last.plugin);
  // The registry calls the authorizer again, to prevent privilege escalation and unauthorized signing.
  if (status === 403) return ["authorization", "forbidden"];
  // A container that has not started also yields 400.
  if (status === 400 && /^(?:log|exec|attach|portforward)$/.test(info.subresource))
    return ["storage", "other"];
  if (causes.includes("FieldManagerConflict")) return ["storage", "owned"];
  if (MALFORMED.has(status)) return ["validation", "invalid"];
  if (status === 429 && info.subresource === "eviction") return ["admission", "budget"];
  // After authorization, only a watch cache that is not ready sends this reason.
  if (reason === "TooManyRequests") return ["storage", "etcd"];
  if (status === 404) return ["storage", "missing"];
  if (status === 409) return ["storage", reason === "AlreadyExists" ? "exists" : "conflict"];
  return ["storage", isBlockedByEtcd(round, round.process.now) ? "etcd" : "other"];
}

const responseAt = ({ response, endedAt = Infinity }: RequestRound, time: number): RequestRound["response"] =>
  endedAt <= time ? response : undefined;

const hasDied = ({ endedAt, process }: RequestRound, time: number): boolean =>
  endedAt === undefined && !process.alive && time >= process.now;

/** Returns undefined if the request succeeded. */
function stopOf(round: RequestRound, time: number): Stop | undefined {
  const response = responseAt(round, time);
  if (response) return response.status < 400 ? undefined : refusalOf(round, response);
  const last = round.steps.findLast((step) => step.at <= time);
  if (!last) return ["authorization", "busy"];
  if (last.plugin !== "") return atPlugin(last.gate, last.plugin);
  return ["storage", isBlockedByEtcd(round, time) ? "etcd" : "other"];
}

function gatesOf(round: RequestRound, time: number): GateView[] {
  const [stop] = stopOf(round, time) ?? [];
  const isOver = responseAt(round, time) !== undefined || hasDied(round, time);
  const isAdmitted = round.steps.some(({ gate }) => gate === "mutation");
  const met: Partial<Record<Gate, boolean>> = {
    mutation: isAdmitted,
    validation: isAdmitted && round.sent !== undefined,
    admission: isAdmitted,
    watch: round.stored !== undefined,
  };
  return GATES.map((id, index) => {
    if (id === stop) return { id, state: isOver ? "failed" : "waiting" };
    if (stop && index > GATES.indexOf(stop)) return { id, state: isOver ? "skipped" : "ahead" };
    return { id, state: met[id] === false ? "unneeded" : "done" };
  });
}

/** Names of the fields that are new or different. */
function changedFields(before: unknown, after: unknown, name = ""): string[] {
  if (before === after || after === undefined || name === "managedFields" || name === "status") return [];
  if (isRecord(before) && isRecord(after))
    return Object.keys(after).flatMap((key) => changedFields(before[key], after[key], key));
  const [old, next] = [listIn(before), listIn(after)];
  if (!Array.isArray(after) || old.length !== next.length) return [name];
  return next.flatMap((item, index) => changedFields(old[index], item, name));
}

function storageOf(round: RequestRound): RequestView["storage"] {
  const { info, calls, stored } = round;
  if (round.kubeletCall) return "kubelet";
  if (!isRead(round)) return stored ? "written" : "unwritten";
  const ranges = calls.filter(({ request }) => textIn(request, "method") === "range");
  if (!info.isResource || ranges.length < calls.length) return "itself";
  if (ranges.length === 0) return "cache";
  return ranges.every(({ request }) => at(request, "countOnly") === true) ? "checked" : "read";
}

/** Until the stage opens, the workstation's requests are those of the installation. */
function clientOf(round: RequestRound, openedAt: number): string {
  const { client, caller, request } = round;
  if (isOperatorRequest(round)) return round.at < openedAt ? installerOf(at(request, "body")) : "";
  return caller?.loop.endsWith("-controller")
    ? caller.loop
    : client.name.split("/").map(shortPodName).join("/");
}

export function requestBrief(round: RequestRound, time: number, openedAt: number): RequestBrief {
  const { id, info, stored, sent } = round;
  return {
    id,
    at: round.at,
    client: clientOf(round, openedAt),
    verb: info.verb,
    resource: info.isResource ? [info.resource, info.subresource].filter(Boolean).join("/") : info.path,
    name: shortPodName(info.name || ((stored ?? sent)?.metadata.name ?? "")),
    gates: gatesOf(round, time),
    status: responseAt(round, time)?.status,
  };
}

export function requestView(round: RequestRound, time: number, openedAt: number): RequestView {
  const { sender, user, proof, grant, sent, defaulted, mutated, watchers, calls, info } = round;
  const [, hindrance, plugin = ""] = stopOf(round, time) ?? [];
  const response = responseAt(round, time);
  return {
    ...requestBrief(round, time, openedAt),
    isRead: isRead(round),
    namespace: info.resource === "namespaces" ? "" : info.namespace,
    sender: sender?.name ?? "",
    user: (user ?? sender)?.name ?? "",
    proof,
    grant,
    added: [
      ...new Set([...changedFields(defaulted, mutated), ...changedFields(sent ?? defaulted, defaulted)]),
    ],
    mutations: mutationsOf(round),
    hindrance: hasDied(round, time) ? "died" : hindrance,
    plugin,
    message: hindrance && response ? response.message.slice(0, 600) : "",
    storage: storageOf(round),
    revision: Number(at(calls.at(-1)?.response, "value.value.revision") ?? 0),
    items: info.verb === "list" ? response?.items : undefined,
    watchers: [...watchers].map(([name, count]) => (count > 1 ? `${name} ×${count}` : name)),
    watcherCount: [...watchers.values()].reduce((sum, count) => sum + count, 0),
  };
}
