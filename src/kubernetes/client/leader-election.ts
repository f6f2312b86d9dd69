/**
 * Leader election through a Lease that the leader keeps renewing (client-go
 * `tools/leaderelection/leaderelection.go`). Remote clocks are not trusted: a lease is valid for its duration from
 * when this process saw it change.
 */
import { copyWith } from "../api/copy";
import { leases } from "../api/kinds/lease";
import { klogS } from "../api/klog";
import { formatMicroTime } from "../../shared/time/time";
import type { Draft, Lease } from "../api/types";
import type { Process } from "../../machine/kernel/process";
import { Signal, type Task } from "../../machine/kernel/task";
import { SECOND, type Micros } from "../../machine/kernel/time";
import type { EventRecorder } from "./event-recorder";
import type { RestClient } from "./rest-client";
import { isNotFound } from "./transport-error";

export const DEFAULT_ELECTION = {
  leaseDuration: 15 * SECOND,
  renewDeadline: 10 * SECOND,
  retryPeriod: 2 * SECOND,
};

export interface ElectionConfig {
  /** If false, the process leads at once, without a Lease. */
  readonly enabled?: boolean | undefined;
  /** A lease not renewed for this long may be taken over; default 15 s. */
  readonly leaseDuration?: Micros;
  /** The leader steps down if it cannot renew for this long; default 10 s. */
  readonly renewDeadline?: Micros;
  /** Time between tries; default 2 s. */
  readonly retryPeriod?: Micros;
}

export interface LeaderElectionOptions extends ElectionConfig {
  readonly namespace: string;
  /** Name of the Lease. */
  readonly name: string;
  /** The candidate's unique identity, e.g. `master-1_4f0c…`. */
  readonly identity: string;
  readonly recorder?: EventRecorder | undefined;
  /** Called once, when the lease is acquired. */
  readonly onStartedLeading: () => void;
}

type LeaseSpec = Lease["spec"];

/** Returns a candidate's identity: its host name and a pseudo-random UUID. */
export function candidateName(process: Process): string {
  const rng = process.kernel.rng(`identity/${process.id}`);
  const hex = (n: number): string => n.toString(16).padStart(8, "0");
  const all = hex(rng.next()) + hex(rng.next()) + hex(rng.next()) + hex(rng.next());
  const part = (from: number, to: number): string => all.slice(from, to);
  return `${process.host.name}_${part(0, 8)}-${part(8, 12)}-4${part(13, 16)}-a${part(17, 20)}-${part(20, 32)}`;
}

export class LeaderElector {
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #options: LeaderElectionOptions;
  readonly #leaseDuration: Micros;
  readonly #renewDeadline: Micros;
  readonly #retryPeriod: Micros;
  #observed: Lease | undefined;
  /** When this process last saw the lease change. */
  #observedAt: Micros = 0;
  #leading = false;

  constructor(process: Process, client: RestClient, options: LeaderElectionOptions) {
    this.#process = process;
    this.#client = client;
    this.#options = options;
    this.#leaseDuration = options.leaseDuration ?? DEFAULT_ELECTION.leaseDuration;
    this.#renewDeadline = options.renewDeadline ?? DEFAULT_ELECTION.renewDeadline;
    this.#retryPeriod = options.retryPeriod ?? DEFAULT_ELECTION.retryPeriod;
  }

  get leading(): boolean {
    return this.#leading;
  }

  /** The last observed holder; `""` until a lease has been seen. */
  get leader(): string {
    return this.#observed?.spec.holderIdentity ?? "";
  }

  /** Acquires and renews the lease, and returns when it is lost. The caller should then exit. */
  *run(): Task {
    if (this.#options.enabled === false) {
      this.#leading = true;
      this.#options.onStartedLeading();
      // Block forever, because there is no lease to lose.
      yield* new Signal(this.#process.kernel).wait();
    }
    const rng = this.#process.kernel.rng(`leader/${this.#process.id}`);
    this.#log("I", 258, "Attempting to acquire leader lease...");
    while (!(yield* this.#tryAcquireOrRenew(Math.ceil(this.#renewDeadline / 2)))) {
      yield rng.jitter(this.#retryPeriod, 120);
    }
    this.#leading = true;
    this.#log("I", 272, "Successfully acquired lease");
    this.#reportTransition("became leader");
    this.#options.onStartedLeading();
    yield* this.#renew();
    this.#leading = false;
    this.#log("I", 298, "Failed to renew lease", "context deadline exceeded");
    this.#reportTransition("stopped leading");
  }

  /** Renews every retry period, and returns when a renewal misses its deadline. */
  *#renew(): Task {
    for (;;) {
      yield this.#retryPeriod;
      const deadline = this.#process.now + this.#renewDeadline;
      for (;;) {
        const left = deadline - this.#process.now;
        if (left <= 0) return;
        if (yield* this.#tryAcquireOrRenew(Math.min(left, Math.ceil(this.#renewDeadline / 2)))) break;
        yield Math.max(0, Math.min(this.#retryPeriod, deadline - this.#process.now));
      }
    }
  }

  *#tryAcquireOrRenew(timeout: Micros): Task<boolean> {
    const { namespace, name, identity } = this.#options;
    // Fast path: the leader's cached Lease is probably current, which saves a GET.
    if (this.#leading && this.#observed !== undefined && this.#isLeaseValid()) {
      if (yield* this.#write(this.#observed, timeout)) return true;
    }
    const found = yield* this.#client.get(leases, namespace, name, { quiet: true, timeout });
    if (!found.ok) {
      if (isNotFound(found.error)) return yield* this.#create(timeout);
      this.#log("E", 452, "Error retrieving lease lock", found.error.message);
      return false;
    }
    const lease = found.value;
    if (this.#observed?.metadata.resourceVersion !== lease.metadata.resourceVersion) this.#observe(lease);
    const holder = lease.spec.holderIdentity ?? "";
    if (holder !== "" && holder !== identity && this.#isLeaseValid()) return false;
    return yield* this.#write(lease, timeout);
  }

  #isLeaseValid(): boolean {
    // The duration is the holder's, which may differ from this candidate's.
    return this.#observedAt + (this.#observed?.spec.leaseDurationSeconds ?? 0) * SECOND > this.#process.now;
  }

  #observe(lease: Lease): void {
    this.#observed = lease;
    this.#observedAt = this.#process.now;
  }

  *#create(timeout: Micros): Task<boolean> {
    const { namespace, name } = this.#options;
    const draft: Draft<Lease> = {
      apiVersion: leases.apiVersion,
      kind: leases.kind,
      metadata: { name, namespace },
      spec: this.#spec(undefined),
    };
    const created = yield* this.#client.create(leases, namespace, draft, { timeout });
    if (created.ok) this.#observe(created.value);
    else this.#log("E", 459, "Error initially creating lease lock", created.error.message);
    return created.ok;
  }

  *#write(lease: Lease, timeout: Micros): Task<boolean> {
    const next = copyWith(lease, { spec: copyWith(lease.spec, this.#spec(lease.spec)) });
    // A takeover is shown in the trace; a renewal is quiet.
    const quiet = lease.spec.holderIdentity === this.#options.identity;
    const written = yield* this.#client.update(leases, next, { quiet, timeout });
    if (written.ok) this.#observe(written.value);
    else this.#log("E", 486, "Failed to update lease", written.error.message);
    return written.ok;
  }

  #spec(prev: LeaseSpec | undefined): LeaseSpec {
    const { identity } = this.#options;
    const now = formatMicroTime(this.#process.wallTime);
    const ours = prev?.holderIdentity === identity;
    const transitions = prev?.leaseTransitions ?? 0;
    return {
      holderIdentity: identity,
      leaseDurationSeconds: Math.floor(this.#leaseDuration / SECOND),
      acquireTime: ours && prev.acquireTime !== undefined ? prev.acquireTime : now,
      renewTime: now,
      leaseTransitions: prev === undefined || ours ? transitions : transitions + 1,
    };
  }

  #log(severity: "I" | "E", line: number, message: string, error?: string): void {
    const { namespace, name } = this.#options;
    const values = { ...(error === undefined ? {} : { err: error }), lock: `${namespace}/${name}` };
    klogS(this.#process, severity, `leaderelection.go:${line}`, message, values);
  }

  #reportTransition(transition: "became leader" | "stopped leading"): void {
    const { namespace, name, identity, recorder } = this.#options;
    const leading = transition === "became leader";
    this.#process.fact("leader", `leases/${namespace}/${name}`, { identity, leading });
    if (this.#observed !== undefined) {
      recorder?.event(this.#observed, "Normal", "LeaderElection", `${identity} ${transition}`);
    }
  }
}
