import { copyWith } from "../../../api/copy";
import { klogS } from "../../../api/klog";
import { leases } from "../../../api/kinds/lease";
import { formatGoDuration } from "../../../../shared/time/go-duration";
import { formatMicroTime } from "../../../../shared/time/time";
import type { Lease } from "../../../api/types";
import type { RestClient } from "../../../client/rest-client";
import { isConflict, isNotFound } from "../../../client/transport-error";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import { MS, SECOND, type Micros } from "../../../../machine/kernel/time";
import { DEFAULT_HEARTBEAT, LEASE_BACKOFF_MAX, LEASE_UPDATE_RETRIES } from "../defaults";
import { podRounds } from "../pod-round";

const NAMESPACE = "kube-node-lease";

/**
 * Renews the node's Lease: the heartbeat (`staging/src/k8s.io/component-helpers/apimachinery/lease/controller.go`).
 */
export class NodeLease {
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #nodeName: string;
  readonly #seconds: number;
  /** Time between renewals, and the timeout of each. */
  readonly #interval: Micros;
  #lease: Lease | undefined;

  constructor(process: Process, client: RestClient, nodeName: string, { leaseSeconds } = DEFAULT_HEARTBEAT) {
    this.#seconds = leaseSeconds;
    this.#interval = (leaseSeconds * SECOND) / 4;
    this.#process = process;
    this.#client = client;
    this.#nodeName = nodeName;
  }

  /** Runs until the kubelet exits. `nodeUid` identifies the Lease's owner. */
  *run(nodeUid: string): Task {
    const rng = this.#process.kernel.rng(`kubelet/${this.#process.host.name}`);
    for (;;) {
      this.#process.kernel.setQuiet(true);
      yield* this.#renewOnce(nodeUid);
      yield rng.jitter(this.#interval, 4);
    }
  }

  *#renewOnce(nodeUid: string): Task {
    if (this.#lease !== undefined && (yield* this.#update())) return;
    yield* this.#ensure(nodeUid);
    yield* this.#update();
  }

  /** Tries up to five times without delay, rereading the Lease on conflict. */
  *#update(): Task<boolean> {
    for (let attempt = 0; attempt < LEASE_UPDATE_RETRIES; attempt++) {
      const lease = this.#lease;
      if (lease === undefined) return false;
      const spec = copyWith(lease.spec, {
        leaseDurationSeconds: this.#seconds,
        renewTime: formatMicroTime(this.#process.wallTime),
      });
      const options = { quiet: true, timeout: this.#interval };
      const updated = yield* this.#client.update<Lease>(leases, copyWith(lease, { spec }), options);
      if (updated.ok) {
        this.#lease = updated.value;
        const rounds = podRounds(this.#process);
        if (rounds) {
          rounds.leaseRenewedAt = this.#process.now;
          rounds.leaseInterval = this.#interval;
        }
        return true;
      }
      if (isNotFound(updated.error)) {
        this.#lease = undefined;
        return false;
      }
      if (!isConflict(updated.error)) continue;
      const found = yield* this.#get();
      if (found !== undefined) this.#lease = found;
    }
    return false;
  }

  *#get(): Task<Lease | undefined> {
    const options = { quiet: true, timeout: this.#interval };
    const found = yield* this.#client.get<Lease>(leases, NAMESPACE, this.#nodeName, options);
    return found.ok ? found.value : undefined;
  }

  /** Gets or creates the Lease, retrying indefinitely. */
  *#ensure(nodeUid: string): Task {
    let wait = 100 * MS;
    for (;;) {
      const found = yield* this.#get();
      if (found !== undefined) {
        this.#lease = found;
        return;
      }
      const made = yield* this.#create(nodeUid);
      if (made !== undefined) {
        this.#lease = made;
        return;
      }
      klogS(this.#process, "E", "controller.go:146", "Failed to ensure lease exists, will retry", {
        interval: formatGoDuration(wait, MS),
      });
      yield wait;
      wait = Math.min(wait * 2, LEASE_BACKOFF_MAX);
    }
  }

  *#create(nodeUid: string): Task<Lease | undefined> {
    const draft = {
      apiVersion: "coordination.k8s.io/v1",
      kind: "Lease",
      metadata: {
        name: this.#nodeName,
        namespace: NAMESPACE,
        ownerReferences: [{ apiVersion: "v1", kind: "Node", name: this.#nodeName, uid: nodeUid }],
      },
      spec: {
        holderIdentity: this.#nodeName,
        leaseDurationSeconds: this.#seconds,
        renewTime: formatMicroTime(this.#process.wallTime),
      },
    };
    const options = { quiet: true, timeout: 10 * SECOND };
    const made = yield* this.#client.create<Lease>(leases, NAMESPACE, draft, options);
    return made.ok ? made.value : undefined;
  }
}
