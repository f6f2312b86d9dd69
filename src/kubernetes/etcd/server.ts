import { PORTS } from "../../shared/kubernetes/ports";
import { ERR_CERTIFICATE, MEMBER_CERTIFICATE, isEtcdCertificate } from "./client/identity";
import { assertNever } from "../../shared/assert";
import type { Exchange } from "../../machine/kernel/connection";
import { Channel } from "../../machine/kernel/connection";
import type { Process, Program } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import { ERR_NO_LEADER } from "./client/wire";
import { REQUEST_TIMEOUT, MAX_PENDING, type EtcdOptions } from "./options";
import { ERR_LEARNER, ERR_LEASE_NOT_FOUND, ERR_NO_SPACE, ERR_TIMEOUT, ERR_TOO_MANY_REQUESTS } from "./errors";
import { lazyMembership } from "./lazy-membership";
import { runningMembers } from "./peers";
import { RaftPanic } from "../raft/types";
import { noteSpace, raiseAlarm } from "./alarms";
import { EtcdMember } from "./member";
import { panicked } from "./member-log";
import type { EtcdError, EtcdRequest, StatusResponse } from "./records";
import type { LeaseKeepAliveRequest, RangeRequest, TxnRequest, WatchRequest } from "./records";
import { validateTxn, type ReplicatedBody } from "./state-machine";
import { EtcdView } from "./view";

/** The program of an etcd process. */
export function etcd(options: EtcdOptions): Program {
  return function* (process: Process): Task {
    process.cpuMilli = 25;
    process.memoryBytes = 60 * 1024 * 1024;
    const server = started(process, options);
    yield* server.start();
    runningMembers.set(process, server.member);
    yield* server.member.removed;
    yield* server.member.peers.announceRemoval();
    server.member.log.expelled();
    // Let the response to the removal request go out first. The other members already ignore this one.
    yield 1;
    process.exit(0, "Completed");
  };
}

/** Creates the server, handling a data directory that cannot be recovered. */
function started(process: Process, options: EtcdOptions): EtcdServer {
  try {
    return new EtcdServer(process, options);
  } catch (e) {
    if (!(e instanceof RaftPanic)) throw e;
    panicked(process, e.message);
    return process.exit(2, "Error");
  }
}

/** An HTTP probe from the kubelet. */
interface ProbeRequest {
  readonly method: "GET";
  readonly path: string;
}

/** The client API of a member. Models etcd: server/etcdserver/api/v3rpc. */
export class EtcdServer {
  readonly member: EtcdMember;
  readonly #process: Process;
  readonly #toMembers = new Map<string, Channel>();

  constructor(process: Process, options: EtcdOptions) {
    this.#process = process;
    this.member = new EtcdMember(process, options, (exchange) => this.#serveRead(exchange));
    process.view = new EtcdView(this.member);
    process.changed();
  }

  /** Starts serving once the WAL is synced. */
  *start(): Task {
    yield* this.member.start();
    this.#process.listen(
      PORTS.etcd.port,
      (exchange) => this.#handle(exchange),
      this.member.options.certificate,
    );
    this.member.log.serving(this.#process.ip);
  }

  #handle(exchange: Exchange): void {
    const request = exchange.request as EtcdRequest | ProbeRequest;
    const { clientCertAuth } = this.member.options;
    // Real etcd serves probes on a separate port without TLS.
    if (
      clientCertAuth === true &&
      request.method !== "GET" &&
      !isEtcdCertificate(exchange.connection.identity)
    ) {
      refuse(exchange, ERR_CERTIFICATE);
      return;
    }
    if (this.member.isLearner && !isServedByLearner(request)) {
      refuse(exchange, ERR_LEARNER);
      return;
    }
    switch (request.method) {
      case "range":
        this.#range(exchange, request);
        break;
      case "txn":
        this.#txn(exchange, request);
        break;
      case "watch":
        this.#watch(exchange, request);
        break;
      case "leaseGrant":
      case "leaseRevoke":
      case "compact":
      case "alarm":
        this.#replicate(exchange, request);
        break;
      case "defragment":
        this.#process.spawn("defragment", this.#defragment(exchange));
        break;
      case "leaseKeepAlive":
        this.#keepAlive(exchange, request);
        break;
      case "status":
        exchange.respond({ ok: true, value: this.#status() });
        break;
      case "memberList":
        if (request.serializable) this.#serveRead(exchange);
        else this.member.readLinearizable(exchange);
        break;
      case "snapshot":
        this.#ok(exchange, { image: this.member.state.image() });
        break;
      case "memberAdd":
      case "memberRemove":
      case "memberPromote":
      case "moveLeader":
        if (request.method === "memberPromote" && this.member.raft.role !== "leader") this.#forward(exchange);
        else lazyMembership.get().handleMemberRequest(this.member, exchange, request);
        break;
      case "GET":
        this.#probe(exchange, request);
        break;
      default:
        assertNever(request);
    }
  }

  get #revision(): number {
    return this.member.state.store.revision;
  }

  #range(exchange: Exchange, request: RangeRequest): void {
    if (request.serializable) this.#serveRead(exchange);
    else if (this.member.reads.size >= MAX_PENDING) refuse(exchange, ERR_TOO_MANY_REQUESTS);
    else this.member.readLinearizable(exchange);
  }

  /** Serves a read from local state: either that is up to date, or the read is serializable. */
  #serveRead(exchange: Exchange): void {
    const request = exchange.request as EtcdRequest;
    if (request.method === "memberList") {
      this.#ok(exchange, { members: this.member.state.memberList() });
      return;
    }
    const range = request as RangeRequest;
    const result = this.member.state.store.range(range, range.revision, range.limit, range.countOnly);
    if (!result.ok) refuse(exchange, result.error);
    else {
      const { kvs, count, more } = result.value;
      exchange.respond({ ok: true, value: { revision: this.#revision, kvs, count, more } });
    }
  }

  #txn(exchange: Exchange, request: TxnRequest): void {
    const valid = validateTxn(request);
    if (!valid.ok) refuse(exchange, valid.error);
    else this.#replicate(exchange, request);
  }

  #replicate(exchange: Exchange, body: ReplicatedBody): void {
    if (this.member.proposals.pending >= MAX_PENDING) refuse(exchange, ERR_TOO_MANY_REQUESTS);
    else if (this.member.backend.fits(body)) this.member.replicate(exchange, body);
    else {
      raiseAlarm(this.member);
      refuse(exchange, ERR_NO_SPACE);
    }
  }

  *#defragment(exchange: Exchange): Task {
    yield* this.#process.host.disk.fsync();
    this.member.backend.defragment();
    noteSpace(this.member);
    this.#ok(exchange, {});
  }

  #watch(exchange: Exchange, request: WatchRequest): void {
    if (request.requireLeader && this.member.raft.lead === 0) {
      refuse(exchange, ERR_NO_LEADER);
      return;
    }
    const { store } = this.member.state;
    const start = request.startRevision === 0 ? store.revision + 1 : request.startRevision;
    const past = start <= store.revision ? store.changesSince(request, start) : undefined;
    if (past !== undefined && !past.ok) {
      refuse(exchange, past.error);
      return;
    }
    exchange.begin({ ok: true, value: { revision: store.revision } });
    if (past !== undefined && past.value.length > 0) {
      exchange.push({ revision: store.revision, events: past.value });
    }
    this.member.watches.add(exchange, request, Math.max(start, store.revision + 1), request.requireLeader);
  }

  /** Only the leader tracks lease expiry. */
  #keepAlive(exchange: Exchange, request: LeaseKeepAliveRequest): void {
    if (this.member.raft.role !== "leader") {
      this.#forward(exchange);
      return;
    }
    const lease = this.member.state.lessor.renew(request.lease, this.#process.now);
    if (lease === undefined) refuse(exchange, ERR_LEASE_NOT_FOUND);
    else this.#ok(exchange, { lease: lease.id, ttlSeconds: lease.ttlSeconds });
  }

  /** Forwards a request to the leader. */
  #forward(exchange: Exchange): void {
    const leader = this.member.memberById(this.member.raft.lead);
    if (leader === undefined) refuse(exchange, ERR_NO_LEADER);
    else this.#process.spawn("forward", this.#callLeader(exchange, leader.ip));
  }

  *#callLeader(exchange: Exchange, ip: string): Task {
    let channel = this.#toMembers.get(ip);
    if (channel === undefined)
      this.#toMembers.set(
        ip,
        (channel = new Channel(this.#process, ip, PORTS.etcd.port, { identity: MEMBER_CERTIFICATE })),
      );
    const result = yield* channel.call(exchange.request, { timeout: REQUEST_TIMEOUT });
    if (result.ok) exchange.respond(result.value);
    else refuse(exchange, ERR_TIMEOUT);
  }

  #status(): StatusResponse {
    const { raft, state, backend } = this.member;
    const dbSizeInUse = backend.measure();
    return {
      dbSize: backend.file.size,
      dbSizeInUse,
      dbSizeQuota: backend.quota,
      alarms: state.alarms,
      revision: this.#revision,
      member: this.member.id,
      leader: raft.lead,
      term: raft.term,
      raftIndex: raft.log.committed,
      appliedIndex: raft.log.applied,
      isLearner: this.member.isLearner,
      keys: state.store.size,
    };
  }

  /** Serves the kubelet's health probes. Models etcd: server/etcdserver/api/etcdhttp/health.go. */
  #probe(exchange: Exchange, request: ProbeRequest): void {
    const needsLeader = !request.path.startsWith("/livez");
    const healthy = !needsLeader || this.member.raft.lead !== 0;
    exchange.respond({ status: healthy ? 200 : 503, headers: {}, body: healthy ? "ok" : "no leader" });
  }

  #ok(exchange: Exchange, value: object): void {
    exchange.respond({ ok: true, value: { revision: this.#revision, ...value } });
  }
}

/** Models etcd: v3rpc/interceptor.go. */
function isServedByLearner(request: EtcdRequest | ProbeRequest): boolean {
  return request.method === "range"
    ? request.serializable
    : ["status", "snapshot", "GET"].includes(request.method);
}

function refuse(exchange: Exchange, error: EtcdError): void {
  exchange.respond({ ok: false, error });
}
