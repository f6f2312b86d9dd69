/** The `endpoint status`, `endpoint health`, `defrag` and `alarm` commands. */
import { ETCD_VERSION } from "../../kubernetes/etcd/client/version";
import type { StatusResponse } from "../../kubernetes/etcd/records";
import type { Task } from "../../machine/kernel/task";
import type { Micros } from "../../machine/kernel/time";
import { CommandFailure } from "./failure";
import { clientUrl, formatOf, header, hex, table } from "./print";
import type { Endpoint, Session } from "./session";

/** Returns the configured endpoints, or the endpoints of all members if --cluster is set. */
function* endpointsOf(session: Session): Task<readonly Endpoint[]> {
  if (!session.flags.has("cluster")) return session.endpoints;
  const { endpoint } = yield* session.reach("Cluster/MemberList");
  const response = yield* endpoint.client.memberList({ timeout: session.timeout });
  if (!response.ok)
    throw new CommandFailure(
      `failed to fetch endpoints from etcd cluster member list: ${response.error.message}`,
    );
  return session.at(response.value.members.filter(({ name }) => name !== "").map(clientUrl));
}

const STATUS_HEAD = [
  "endpoint",
  "ID",
  "version",
  "storage version",
  "db size",
  "in use",
  "percentage not in use",
  "quota",
  "is leader",
  "is learner",
  "raft term",
  "raft index",
  "raft applied index",
  "errors",
  "downgrade target version",
  "downgrade enabled",
];

/** Formats a byte count like go-humanize: 2.1 GB, 20 kB. */
function sizeText(bytes: number, units = ["B", "kB", "MB", "GB", "TB", "PB"]): string {
  if (bytes >= 1000 && units.length > 1) return sizeText(bytes / 1000, units.slice(1));
  return `${bytes.toFixed(bytes < 9.95 && units[0] !== "B" ? 1 : 0)} ${units[0]}`;
}

const alarmText = (member: number): string => `memberID:${member} alarm:NOSPACE `;

const errorsOf = (s: StatusResponse): string[] => [
  ...(s.leader === 0 ? ["etcdserver: no leader"] : []),
  ...s.alarms.map(alarmText),
];

const statusRow = (name: string, s: StatusResponse): string[] => [
  name,
  hex(s.member),
  ETCD_VERSION,
  "3.6.0",
  sizeText(s.dbSize),
  sizeText(s.dbSizeInUse),
  `${100 - Math.floor((100 * s.dbSizeInUse) / s.dbSize)}%`,
  sizeText(Math.max(0, s.dbSizeQuota)),
  String(s.leader === s.member),
  String(s.isLearner),
  String(s.term),
  String(s.raftIndex),
  String(s.appliedIndex),
  errorsOf(s).join(", "),
  "",
  "false",
];

export function* status(session: Session): Task<number> {
  const { io } = session;
  const format = formatOf(session.flags);
  const found: { readonly name: string; readonly status: StatusResponse }[] = [];
  let failed = false;
  for (const { name, client } of yield* endpointsOf(session)) {
    const response = yield* client.status({ timeout: session.timeout });
    if (response.ok) found.push({ name, status: response.value });
    else {
      failed = true;
      io.err(`Failed to get the status of endpoint ${name} (${reason(response.error.message)})\n`);
    }
  }
  if (format === "json") io.out(`${JSON.stringify(found.map(jsonStatus))}\n`);
  else {
    const rows = found.map((f) => statusRow(f.name, f.status));
    io.out(format === "table" ? table(STATUS_HEAD, rows) : rows.map((r) => `${r.join(", ")}\n`).join(""));
  }
  return failed ? 1 : 0;
}

const jsonStatus = ({
  name,
  status: s,
}: {
  readonly name: string;
  readonly status: StatusResponse;
}): object => ({
  Endpoint: name,
  Status: {
    header: header(s.member, s.revision, s.term),
    version: ETCD_VERSION,
    dbSize: s.dbSize,
    leader: s.leader,
    raftIndex: s.raftIndex,
    raftTerm: s.term,
    raftAppliedIndex: s.appliedIndex,
    ...(s.isLearner ? { isLearner: true } : {}),
    ...(errorsOf(s).length > 0 ? { errors: errorsOf(s) } : {}),
    dbSizeInUse: s.dbSizeInUse,
    dbSizeQuota: s.dbSizeQuota,
  },
});

/** The real client retries connection errors until the command times out. */
const reason = (message: string): string =>
  message.includes("connection") ? "context deadline exceeded" : message;

/** Formats microseconds as a Go duration, such as `8.132ms`. */
const tookText = (us: Micros): string => (us < 1_000_000 ? `${us / 1000}ms` : `${us / 1_000_000}s`);

interface Health {
  readonly endpoint: string;
  readonly health: boolean;
  readonly took: string;
  readonly error: string;
}

/** Checks the health of each endpoint with a quorum read. */
export function* health(session: Session): Task<number> {
  const { io } = session;
  const format = formatOf(session.flags);
  const threads = (yield* endpointsOf(session)).map((e) => io.process.spawn("health", check(session, e)));
  const found: Health[] = [];
  for (const thread of threads) found.push(yield* thread.done);
  if (format === "json")
    io.out(`${JSON.stringify(found.map(({ error, ...h }) => (error === "" ? h : { ...h, error })))}\n`);
  else if (format === "table")
    io.out(
      table(
        ["endpoint", "health", "took", "error"],
        found.map((h) => [h.endpoint, String(h.health), h.took, h.error]),
      ),
    );
  else
    for (const h of found) {
      if (h.health) io.out(`${h.endpoint} is healthy: successfully committed proposal: took = ${h.took}\n`);
      else io.err(`${h.endpoint} is unhealthy: failed to commit proposal: ${h.error}\n`);
    }
  if (found.every((h) => h.health)) return 0;
  throw new CommandFailure("unhealthy cluster");
}

function* check(session: Session, { name, client }: Endpoint): Task<Health> {
  const { process } = session.io;
  const from = process.now;
  const response = yield* client.range({ key: "health" }, { timeout: session.timeout });
  const took = tookText(process.now - from);
  if (!response.ok) return { endpoint: name, health: false, took, error: reason(response.error.message) };
  const listed = yield* client.alarm("list", { timeout: session.timeout, quiet: true });
  const active = listed.ok ? "NOSPACE ".repeat(listed.value.alarms.length) : "";
  const error = listed.ok ? active && `Active Alarm(s): ${active}` : "Unable to fetch the alarm list";
  return { endpoint: name, health: error === "", took, error };
}

export function* defrag(session: Session): Task<number> {
  const { io } = session;
  let failed = false;
  for (const { name, client } of yield* endpointsOf(session)) {
    const from = io.process.now;
    const response = yield* client.defragment({ timeout: session.timeout });
    const took = `took ${tookText(io.process.now - from)}`;
    if (response.ok) io.out(`Finished defragmenting etcd member[${name}]. ${took}\n`);
    else {
      failed = true;
      io.err(`Failed to defragment etcd member[${name}]. ${took}. (${reason(response.error.message)})\n`);
    }
  }
  return failed ? 1 : 0;
}

/** Lists or disarms alarms. Both actions print the alarms that were active. */
export function* alarms(session: Session, action: "list" | "disarm"): Task<number> {
  const { endpoint, status: s } = yield* session.reach("Maintenance/Alarm");
  const response = yield* endpoint.client.alarm(action, { timeout: session.timeout });
  const members = session.need(response, endpoint, "Maintenance/Alarm").alarms;
  if (formatOf(session.flags) === "json") {
    const listed = members.length > 0 && { alarms: members.map((memberID) => ({ memberID, alarm: 1 })) };
    session.io.out(`${JSON.stringify({ header: header(s.member, s.revision, s.term), ...listed })}\n`);
  } else for (const member of members) session.io.out(`${alarmText(member)}\n`);
  return 0;
}
