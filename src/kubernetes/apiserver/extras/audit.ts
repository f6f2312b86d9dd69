/** The audit log, with one JSON line per event (apiserver `plugin/pkg/audit/log/backend.go`). */
import { isRecord } from "../../../shared/data/record";
import { ok, type Result } from "../../../shared/result";
import { formatMicroTime } from "../../../shared/time/time";
import { seededHash } from "../../../machine/kernel/seeded-hash";
import type { Process } from "../../../machine/kernel/process";
import type { Micros } from "../../../machine/kernel/time";
import { uuid } from "../identity";
import {
  LEVELS,
  readPolicy,
  evaluateAuditPolicy,
  type Level,
  type Stage,
  type AuditDecision,
} from "./audit-policy";
import type { Extras, OwnFiles, ServedRequest } from "./extras";

/** The maximum number of events. Older ones are dropped, as with `--audit-log-maxsize`. */
const MAX_LINES = 4000;

/** A log file whose lines are formatted lazily on read. */
class AuditLog {
  readonly size = 4096;
  #lines: (() => string)[] = [];

  add(line: () => string): void {
    this.#lines.push(line);
    if (this.#lines.length > 2 * MAX_LINES) this.#lines = this.#lines.slice(-MAX_LINES);
  }

  asText(): string {
    return this.#lines
      .slice(-MAX_LINES)
      .map((line) => `${line()}\n`)
      .join("");
  }
}

/** Builds the audit logger from flags; undefined without a policy. */
export function readAudit(
  flags: ReadonlyMap<string, string>,
  files: OwnFiles,
): Result<Extras["audit"], string> {
  const policyFile = flags.get("audit-policy-file");
  const path = flags.get("audit-log-path");
  if (policyFile === undefined) return ok(undefined);
  const policy = readPolicy(policyFile, files);
  if (!policy.ok) return policy;
  if (path === undefined) return ok(undefined);
  let events = 0;
  let log = new AuditLog();
  const open = (): void => {
    const there = files.content(path);
    if (there instanceof AuditLog) log = there;
    else if (there !== log) files.put(path, (log = new AuditLog()));
  };
  if (path !== "-") open();
  const write = (process: Process, line: () => string): void => {
    if (path === "-") {
      process.print(line);
      return;
    }
    open();
    log.add(line);
  };
  return ok((process, served) => {
    const wanted = evaluateAuditPolicy(policy.value, served);
    if (wanted.level === "None") return;
    const id = uuid(
      seededHash(process.kernel.seed, `audit ${process.host.name} ${served.receivedAt} ${++events}`),
    );
    const now = process.wallTime;
    const stages: readonly (readonly [Stage, Micros])[] = [
      ["RequestReceived", served.receivedAt],
      ["ResponseComplete", now],
    ];
    for (const [stage, at] of stages)
      if (!wanted.omitted.includes(stage))
        write(process, () => JSON.stringify(eventOf(served, wanted, { id, stage, at })));
  });
}

const reaches = (level: Level, needed: Level): boolean => LEVELS.indexOf(level) >= LEVELS.indexOf(needed);

/** Builds an audit event, with fields in Go's serialization order. */
function eventOf(
  { info, user, request, response, source, receivedAt }: ServedRequest,
  { level, omitManagedFields }: AuditDecision,
  { id, stage, at }: { readonly id: string; readonly stage: Stage; readonly at: Micros },
): object {
  const { path, query } = request;
  const asText = Object.entries(query).map(([key, value]) => `${key}=${encodeURIComponent(value)}`);
  const done = stage === "ResponseComplete";
  const shown = (object: unknown): unknown => (omitManagedFields ? withoutManagers(object) : object);
  const { groups, name, uid } = user;
  const code = response?.status ?? 200;
  const failure = code >= 400 && isRecord(response?.body) ? response.body : { metadata: {} };
  return {
    kind: "Event",
    apiVersion: "audit.k8s.io/v1",
    level,
    auditID: id,
    stage,
    requestURI: asText.length === 0 ? path : `${path}?${asText.join("&")}`,
    verb: info.verb,
    user: { username: name, ...(uid !== "" && { uid }), groups },
    sourceIPs: [source],
    userAgent: request.headers["user-agent"],
    ...(info.isResource && {
      objectRef: {
        resource: info.resource,
        namespace: info.namespace || undefined,
        name: info.name || nameIn(request.body),
        apiGroup: info.group || undefined,
        apiVersion: info.version,
        subresource: info.subresource || undefined,
      },
    }),
    ...(done && { responseStatus: { ...failure, kind: undefined, apiVersion: undefined, code } }),
    ...(done && reaches(level, "Request") && { requestObject: shown(request.body) }),
    ...(done && reaches(level, "RequestResponse") && { responseObject: shown(response?.body) }),
    requestReceivedTimestamp: formatMicroTime(receivedAt),
    stageTimestamp: formatMicroTime(at),
    ...(done && {
      annotations: {
        "authorization.k8s.io/decision": code === 403 ? "forbid" : "allow",
        "authorization.k8s.io/reason": "",
      },
    }),
  };
}

const nameIn = (body: unknown): unknown =>
  isRecord(body) && isRecord(body["metadata"]) ? body["metadata"]["name"] : undefined;

function withoutManagers(object: unknown): unknown {
  if (!isRecord(object) || !isRecord(object["metadata"])) return object;
  return { ...object, metadata: { ...object["metadata"], managedFields: undefined } };
}
