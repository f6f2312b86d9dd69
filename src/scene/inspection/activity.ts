/** Derives a component's latest activity from the trace, ignoring heartbeats and health checks. */
import { firstPart } from "../../shared/text/path";
import { isRecord } from "../../shared/data/record";
import type { Fact } from "../../machine/kernel/trace";
import type { Activity, Act, InspectTarget } from "./inspect-types";
import { leaderOf } from "../narration/path";
import type { Source } from "../source";
import { processDownReasons, roleOf } from "../why/process";
import { hostProblems } from "../why/cluster-health";

/** Extracts a component's action from a fact; undefined if the fact does not concern it. */
type Reader = (fact: Fact) => Act | undefined;

const nameIn = (subject: string): string => subject.slice(subject.lastIndexOf("/") + 1);

/** Writes of Events and Leases do not count as work. */
const isWork = (fact: Fact): fact is Fact<"object"> =>
  fact.kind === "object" && !["events", "leases"].includes(firstPart(fact.subject));

function objectOf({ subject, data }: Fact<"object">): string {
  const kind = (data.next ?? data.prev)?.kind;
  return kind === undefined ? subject : `${kind} ${nameIn(subject)}`;
}

function written(fact: Fact<"object">): Act {
  const { verb, type } = fact.data;
  if (verb === "delete" || type === "delete") return ["deleted", objectOf(fact)];
  return [type === "create" ? "created" : "updated", objectOf(fact)];
}

/** The action of the process that recorded the fact. */
function ownAct(fact: Fact): Act | undefined {
  const name = nameIn(fact.subject);
  if (isWork(fact)) return ["accepted", objectOf(fact)];
  if (fact.kind === "schedule-decision")
    return [fact.data.node ? "placed" : "unplaced", name, fact.data.node];
  if (fact.kind === "leader") return [fact.data.leading ? "elected" : "resigned"];
  if (fact.kind === "raft-leader") return ["elected"];
  if (fact.kind === "backend" || fact.kind === "lb-target")
    return [fact.data.healthy ? "healthy" : "unhealthy", name];
  if (fact.kind === "load-balancer") return ["balanced", name, fact.data.ip];
  if (fact.kind === "rules" || fact.kind === "firewall") return ["rules"];
  return fact.kind === "process-start" ? ["started"] : undefined;
}

/** A member that lags behind has only the writes up to its own revision. */
function etcdReader({ cluster }: Source, host: string): Reader {
  const { hosts } = cluster.kernel.network;
  const revisionOn = (name: string): number => {
    const view = hosts.get(name)?.processes.get("etcd")?.view;
    return isRecord(view) ? Number(view["revision"] ?? 0) : 0;
  };
  const revision = revisionOn(host);
  const hasAll = [...hosts.keys()].every((name) => revisionOn(name) <= revision);
  return (fact) =>
    isWork(fact) && (hasAll || Number(fact.data.next?.metadata.resourceVersion) <= revision)
      ? ["stored", objectOf(fact)]
      : undefined;
}

/** All instances of a manager share one user, so attribute a write to the leader at that time. */
function managerReader({ cluster }: Source, host: string, process: string): Reader {
  const elections = cluster.kernel.trace
    .factsAfter(0)
    .filter((fact) => fact.kind === "leader" && fact.process === process && fact.data.leading);
  const ledAt = ({ id }: Fact): boolean =>
    elections.length === 0
      ? leaderOf(cluster, process) === `${host}/${process}`
      : elections.findLast((election) => election.id < id)?.host === host;
  return (fact) =>
    isWork(fact) && fact.data.user.endsWith(`:${process}`) && ledAt(fact) ? written(fact) : undefined;
}

/** Reads a process's work from facts that other processes recorded. */
function readerOf(source: Source, host: string, process: string): Reader {
  switch (process) {
    case "etcd":
      return etcdReader(source, host);
    case "kubelet":
      return (fact) => {
        if (!isWork(fact) || fact.data.user !== `system:node:${host}`) return undefined;
        const act = written(fact);
        return act[0] === "updated" ? ["reported", objectOf(fact)] : act;
      };
    case "containerd":
      return (fact) =>
        fact.host === host && (fact.kind === "container-start" || fact.kind === "container-exit")
          ? [fact.kind, nameIn(fact.subject)]
          : undefined;
    case "kube-controller-manager":
    case "cloud-controller-manager":
      return managerReader(source, host, process);
    default:
      return () => undefined;
  }
}

function lastOf({ cluster, time }: Source, read: Reader): Activity["last"] {
  const fact = cluster.kernel.trace
    .factsAfter(0)
    .findLast((candidate) => candidate.at <= time && read(candidate) !== undefined);
  const act = fact && read(fact);
  return act && { act, ago: time - fact.at };
}

function ofProcess(source: Source, host: string, process: string): Activity {
  const down = processDownReasons(source, host, process);
  const state =
    down.length > 0 ? down : roleOf(source, host, process).filter(({ key }) => key === "stands-by");
  const runs = source.standing && source.cluster.kernel.network.hosts.get(host)?.processes.has(process);
  // Only a running member exposes its revision.
  if (process === "etcd" && !runs) return { state, last: undefined };
  const read = readerOf(source, host, process);
  const isOwn = (fact: Fact): boolean => fact.host === host && fact.process === process;
  return { state, last: lastOf(source, (fact) => read(fact) ?? (isOwn(fact) ? ownAct(fact) : undefined)) };
}

function lastForwarded({ cluster, time }: Source, host: string): Activity["last"] {
  const { trace } = cluster.kernel;
  const message = trace
    .messagesSince(0)
    .findLast(
      ({ kind, quiet, route, dropped, received }) =>
        kind === "request" &&
        !quiet &&
        !dropped &&
        received <= time &&
        route.slice(1, -1).some(({ name }) => name === host),
    );
  return (
    message && {
      act: ["forwarded", message.from.host.name, message.route.at(-1)?.name ?? ""],
      ago: time - message.sent,
    }
  );
}

/** Returns undefined for passive targets. */
export function activityOf(source: Source, target: InspectTarget): Activity | undefined {
  if (target.kind === "process") return ofProcess(source, target.host, target.process);
  if (target.kind === "service") {
    const subject = `endpoints/${target.id}`;
    return {
      state: [],
      last: lastOf(source, (fact) => (fact.subject === subject ? ["endpoints"] : undefined)),
    };
  }
  if (target.kind !== "host" || (target.host !== "load-balancer" && target.host !== "cloud"))
    return undefined;
  const noted = lastOf(source, (fact) => (fact.host === target.host ? ownAct(fact) : undefined));
  const forwarded = lastForwarded(source, target.host);
  const last = forwarded && forwarded.ago < (noted?.ago ?? Infinity) ? forwarded : noted;
  return {
    state: hostProblems(source, target.host).filter(({ key }) => key === "no-power" || key === "cut-off"),
    last,
  };
}
