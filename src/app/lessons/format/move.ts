/** Parses moves, one per line: shell commands (`$ kubectl …`) and stage actions (`power off worker-2`). */
import { PLACEHOLDER_COMMAND_ID } from "../../../engine/scenarios/experiment";
import { COMPONENTS, isComponent } from "../../../shared/contracts/components";
import {
  LOSSY_LINK,
  SLOW_DISK,
  SLOW_LINK,
  VERY_SLOW_DISK,
  type FaultName,
} from "../../../shared/contracts/faults";
import { THREE_TIER_MANIFEST, THREE_TIER_PATH } from "../../../shared/kubernetes/three-tier";
import { normalizeCode, normalizeTypography } from "../../../shared/text/typography";
import type { Command } from "../../worker/protocol/protocol";
import { readCondition, readValue, type Condition, type Value } from "./condition";
import { nearest } from "./nearest";
import type { ProblemCollector } from "./problem";
import { readSpan } from "./span";

export type Move =
  | { readonly kind: "typed"; readonly line: string }
  /** A stage action. Its command is built once its placeholders are resolved. */
  | { readonly kind: "done"; readonly text: string }
  | { readonly kind: "wait"; readonly seconds: number }
  | { readonly kind: "until"; readonly condition: Condition }
  /** Binds `{name}` to the current value. `text` is the value's source. */
  | { readonly kind: "let"; readonly name: string; readonly value: Value; readonly text: string };

type CommandFactory = (first: string, second: string) => Command;

const HOST = String.raw`([\w{}-]+)`;
const POD = String.raw`((?:[\w{}-]+/)?[\w{}.-]+)`;
const REQUEST_URL = String.raw`((?:https?|tcp)://\S*)`;

const SCALE = String.raw`scale ${HOST} to (\d+)`;

const scale: CommandFactory = (name, replicas) => ({
  type: "http",
  id: PLACEHOLDER_COMMAND_ID,
  request: {
    method: "PATCH",
    path: `/apis/apps/v1/namespaces/default/deployments/${name}/scale`,
    headers: { "content-type": "application/merge-patch+json" },
    body: { spec: { replicas: Number(replicas) } },
  },
});

const bind: CommandFactory = (name, node) => ({
  type: "http",
  id: PLACEHOLDER_COMMAND_ID,
  request: {
    method: "POST",
    path: `/api/v1/namespaces/default/pods/${name}/binding`,
    body: { apiVersion: "v1", kind: "Binding", metadata: { name }, target: { kind: "Node", name: node } },
  },
});

const sendRequest: CommandFactory = (service, host) => ({
  type: "send-request",
  namespace: "default",
  service: service || "web",
  host: host || "worker-1",
});

const traceRequest: CommandFactory = (from, url) => ({ type: "trace-request", from, url });

const traceFromPod: CommandFactory = (pod, url) =>
  traceRequest(pod.includes("/") ? pod : `default/${pod}`, url);

const sendUsers: CommandFactory = (kind, path) => {
  const [name = "", namespace = "default"] = path.split("/").toReversed();
  return { type: "set-traffic-target", kind: kind === "ingress" ? "Ingress" : "Service", namespace, name };
};

/** Without a container's name, the fault hits all containers of the pod. */
const containerFault =
  (fault: { type: "crash-container"; hangs?: true } | { type: "leak-memory" }): CommandFactory =>
  (container, path) => {
    const [pod = "", namespace = "default"] = path.split("/").toReversed();
    return { ...fault, namespace, pod, ...(container !== "" && { container }) };
  };

/** Patterns that start and end each fault. The process patterns come before the machine patterns. */
const FAULTS: readonly (readonly [FaultName, on: string, off?: string])[] = [
  ["process-frozen", `freeze ${HOST} on ${HOST}`, `resume ${HOST} on ${HOST}`],
  ["machine-frozen", `freeze ${HOST}`, `resume ${HOST}`],
  ["shutdown", `shut down ${HOST}`],
  ["disk-full", `fill disk of ${HOST}`, `free disk of ${HOST}`],
  ["etcd-full", `fill etcd on ${HOST}`, `free etcd on ${HOST}`],
  ["clock-skew", `wrong clock on ${HOST}`, `mend clock on ${HOST}`],
  ["certificate-expired", `expire certificate of ${HOST}`, `renew certificate of ${HOST}`],
  ["zone-outage", `power off zone ${HOST}`, `power on zone ${HOST}`],
  ["registry-outage", "registry down", "registry up"],
];

const faultMaker =
  (fault: FaultName, on: boolean): CommandFactory =>
  (name, host) => ({
    type: "fault",
    fault,
    target: host === "" ? name : `${host}/${name}`,
    on,
  });

/** kube-proxy needs no machine, because its DaemonSet covers all nodes. */
const startStopActions = (verb: "start" | "stop"): (readonly [string, CommandFactory])[] =>
  Object.keys(COMPONENTS)
    .filter(isComponent)
    .map((component) => [
      `${verb} ${component}(?: on ${HOST})${component === "kube-proxy" ? "?" : ""}`,
      (host) => ({ type: `${verb}-component`, host: host || "master-1", component }),
    ]);

/** Stage actions, worded like the stage's menus. */
const STAGE_ACTIONS: readonly (readonly [string, CommandFactory])[] = [
  [`power off ${HOST}`, (host) => ({ type: "power-off", host })],
  [`power on ${HOST}`, (host) => ({ type: "power-on", host })],
  ...startStopActions("start"),
  ...startStopActions("stop"),
  [`crash ${HOST} on ${HOST}`, (process, host) => ({ type: "crash-process", host, process })],
  [`crash (?:container ${HOST} of )?${POD}`, containerFault({ type: "crash-container" })],
  [`hang (?:container ${HOST} of )?${POD}`, containerFault({ type: "crash-container", hangs: true })],
  [`leak memory in (?:container ${HOST} of )?${POD}`, containerFault({ type: "leak-memory" })],
  [`cut ${HOST} off`, (a) => ({ type: "cut", a, b: "*", direction: "both" })],
  [`cut ${HOST} from ${HOST}`, (a, b) => ({ type: "cut", a, b, direction: "both" })],
  [`heal ${HOST}`, (a) => ({ type: "heal", a, b: "*" })],
  [`heal ${HOST} and ${HOST}`, (a, b) => ({ type: "heal", a, b })],
  [`slow disk of ${HOST}`, (host) => ({ type: "slow-disk", host, factor: SLOW_DISK })],
  [`very slow disk of ${HOST}`, (host) => ({ type: "slow-disk", host, factor: VERY_SLOW_DISK })],
  [`slow network of ${HOST}`, (a) => ({ type: "set-link", a, b: "*", ...SLOW_LINK })],
  [`lossy network of ${HOST}`, (a) => ({ type: "set-link", a, b: "*", ...LOSSY_LINK })],
  ...FAULTS.flatMap(([fault, ...ways]) =>
    ways.flatMap((way, i) => (way ? [[way, faultMaker(fault, i === 0)] as const] : [])),
  ),
  [`mend disk of ${HOST}`, (host) => ({ type: "slow-disk", host, factor: 1 })],
  ["add master", () => ({ type: "add-master" })],
  [String.raw`remove (master-\d+)`, (host) => ({ type: "remove-master", host })],
  [`remove master ${HOST}`, (host) => ({ type: "remove-master", host })],
  ["add worker", () => ({ type: "add-worker" })],
  [`remove ${HOST}`, (host) => ({ type: "remove-worker", host })],
  [String.raw`users (\d+)`, (count) => ({ type: "set-traffic", requestsPerSecond: Number(count) })],
  [`send users to (service|ingress) ${POD}`, sendUsers],
  [String.raw`send users to (https?://\S+)`, (url) => ({ type: "set-traffic-target", url })],
  [SCALE, scale],
  [`bind ${HOST} to ${HOST}`, bind],
  [`send one request(?: to ${HOST})?(?: on ${HOST})?`, sendRequest],
  [`send a request from ${HOST} to ${REQUEST_URL}`, traceRequest],
  [String.raw`send a request from pod ([\w{}./-]+) to ${REQUEST_URL}`, traceFromPod],
  [
    String.raw`write three-tier\.yaml`,
    () => ({ type: "write-file", path: THREE_TIER_PATH, text: THREE_TIER_MANIFEST }),
  ],
];
const PATTERNS = STAGE_ACTIONS.map(([pattern, make]) => ({ pattern: new RegExp(`^${pattern}$`), make }));

const DELETE_PODS = new RegExp(`^delete (a pod|all pods) of (service )?${POD}$`);
const REQUEST_FROM_WORKLOAD = new RegExp(`^send a request from a pod of ${POD} to ${REQUEST_URL}$`);

/** An action that names its pods by their workload or Service. Its commands depend on the scene: see `moveCommands`. */
export type PodAction = { readonly name: string } & (
  | { readonly verb: "delete"; readonly of: "workload" | "service"; readonly isAll: boolean }
  | { readonly verb: "send"; readonly of: "workload"; readonly url: string }
);

export function podActionOf(text: string): PodAction | undefined {
  const [, source, url = ""] = REQUEST_FROM_WORKLOAD.exec(text) ?? [];
  if (source !== undefined) return { verb: "send", of: "workload", name: source, url };
  const [, count, service, name] = DELETE_PODS.exec(text) ?? [];
  if (name === undefined) return undefined;
  return { verb: "delete", of: service ? "service" : "workload", name, isAll: count === "all pods" };
}

/** The Deployment and the count of `scale web to 4`; undefined for any other action. */
export function scalingOf(text: string): { readonly name: string; readonly replicas: number } | undefined {
  const [, name, replicas] = new RegExp(`^${SCALE}$`).exec(text) ?? [];
  return name === undefined ? undefined : { name, replicas: Number(replicas) };
}

/** Builds the command of any other stage action whose placeholders are resolved. */
export function commandOf(text: string): Command | undefined {
  for (const { pattern, make } of PATTERNS) {
    const found = pattern.exec(text);
    if (found !== null) return make(found[1] ?? "", found[2] ?? "");
  }
  return undefined;
}

/** True if the move reads the cluster's state. */
export const readsCluster = (move: Move): boolean =>
  move.kind === "let" ||
  move.kind === "until" ||
  (move.kind === "done" && podActionOf(move.text) !== undefined);

export const sendsRequest = (move: Move): boolean =>
  move.kind === "done" &&
  (commandOf(move.text)?.type === "trace-request" || podActionOf(move.text)?.verb === "send");

/** A request only observes, so no deadline counts from it. */
export const startsDeadlines = (move: Move): boolean =>
  move.kind === "typed" || (move.kind === "done" && !sendsRequest(move));

/** Opens a here-document: lines up to its delimiter belong to the command. `<<<` is a here-string. */
const HERE_DOCUMENT = /(?<!<)<<-?\s*["']?(?<word>\w+)/;
/** The valid first words of a move. */
const VERBS = [
  "wait",
  "let",
  "delete",
  ...new Set(STAGE_ACTIONS.map(([pattern]) => pattern.split(" ", 1)[0] as string)),
];

export const readMoves = (text: string, first: number, findings: ProblemCollector): readonly Move[] => [
  ...readMovesByLine(text, first, findings).values(),
];

/** @param readOther returns true for a row that it has read as something else than a move */
export function readMovesByLine(
  text: string,
  first: number,
  findings: ProblemCollector,
  readOther?: (row: string, line: number) => boolean,
): ReadonlyMap<number, Move> {
  const moves = new Map<number, Move>();
  const rows = text.split("\n");
  for (let i = 0; i < rows.length; i++) {
    const row = (rows[i] as string).trim();
    if (row === "" || readOther?.(row, first + i)) continue;
    if (/^\$\s/.test(row)) {
      const word = HERE_DOCUMENT.exec(row)?.groups?.["word"];
      const from = i;
      if (word !== undefined) while (i + 1 < rows.length && rows[i]?.trimEnd() !== word) i++;
      // An invisible space after the word would make the rest of the block part of the document.
      if (word !== undefined && rows[i]?.trimEnd() === word) rows[i] = word;
      else if (word !== undefined) findings.addPlayable(first + from, "open-here-document", { word });
      const line = [row.slice(2), ...rows.slice(from + 1, i + 1)].join("\n");
      moves.set(first + from, { kind: "typed", line: normalizeCode(line) });
      continue;
    }
    const move = readMove(normalizeTypography(row), first + i, findings);
    if (move !== undefined) moves.set(first + i, move);
  }
  return moves;
}

function readMove(row: string, line: number, findings: ProblemCollector): Move | undefined {
  // Moves are lowercase, but authors often capitalize a line.
  const text = row.charAt(0).toLowerCase() + row.slice(1);
  const seconds = text.startsWith("wait ") ? readSpan(text.slice("wait ".length)) : undefined;
  if (seconds !== undefined) return { kind: "wait", seconds };
  if (text.startsWith("wait until ")) {
    const condition = readCondition(text.slice("wait until ".length), line, findings);
    if (condition === undefined || condition.when.kind === "now")
      return condition && { kind: "until", condition };
    findings.addPlayable(line, "timed-wait", { word: condition.when.kind });
    return { kind: "until", condition: { ...condition, isFaulty: true } };
  }
  const { name, said = "" } = /^let (?<name>\w+) (?:=|be) (?<said>.+)$/.exec(text)?.groups ?? {};
  if (name !== undefined) {
    const value = readValue(said, line, findings);
    return value && { kind: "let", name, value, text: said };
  }
  if (commandOf(text) ?? podActionOf(text)) return { kind: "done", text };
  // Suggest the `$` prefix if it was probably forgotten.
  const near = /^(?:kubectl|ssh|etcdctl|curl) /.test(text)
    ? `$ ${text}`
    : nearest(text.split(" ", 1)[0] ?? "", VERBS);
  return findings.add(line, "unknown-move", { text, near });
}
