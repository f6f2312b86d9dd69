/** Collects the controller's calls, and matches its writes to the changes in etcd. */
import type { Reconcile, RecordedCall } from "../../../cluster/custom-controller/activity";
import type { Micros } from "../../../machine/kernel/time";
import type { WriteSummary } from "../results";
import { describeObject, type StoredChange, type StoreLog } from "./store-log";

export interface LoggedCall extends RecordedCall {
  readonly reconcile: Reconcile;
  /** Undefined for a read, and for a write that failed or changed nothing. */
  readonly change?: StoredChange | undefined;
}

export const summarize = ({ method, line, kind, namespace, name }: RecordedCall): WriteSummary => ({
  method,
  line,
  object: describeObject({ kind, metadata: { namespace, name } }),
});

export class CallLog {
  readonly reconciles: Reconcile[] = [];
  /** Write requests that have ended. */
  readonly writes: LoggedCall[] = [];
  /** The index of the next call to collect, for each reconcile in progress. */
  readonly #cursors = new Map<Reconcile, number>();

  add(reconcile: Reconcile): void {
    this.reconciles.push(reconcile);
    this.#cursors.set(reconcile, 0);
  }

  collect(store: StoreLog): void {
    for (const [reconcile, cursor] of this.#cursors) {
      for (const [offset, call] of reconcile.calls.slice(cursor).entries()) {
        if (call.result.type === "pending") break;
        this.#cursors.set(reconcile, cursor + offset + 1);
        if (call.result.type !== "read")
          this.writes.push({ ...call, reconcile, change: changeOf(call, store) });
      }
      if (reconcile.endedAt !== undefined || !reconcile.instance.process.alive)
        this.#cursors.delete(reconcile);
    }
  }

  /** The write at which a fault was injected. */
  get faulted(): LoggedCall | undefined {
    return this.writes.find(({ fault }) => fault !== undefined);
  }

  writesSince(time: Micros): LoggedCall[] {
    return this.writes.filter(({ at }) => at >= time);
  }

  storedSince(time: Micros): LoggedCall[] {
    return this.writesSince(time).filter(({ change }) => change !== undefined);
  }

  reconcilesSince(time: Micros): Reconcile[] {
    return this.reconciles.filter(({ at }) => at >= time);
  }
}

function changeOf(call: RecordedCall, store: StoreLog): StoredChange | undefined {
  if (call.result.type !== "written") return undefined;
  const { kind, namespace, name, objects, endedAt = Infinity } = call;
  const during = store
    .changesOf({ kind, metadata: { namespace, name } })
    .filter(({ at }) => at >= call.at && at <= endedAt);
  const version = objects[0]?.metadata.resourceVersion;
  return during.find(({ object }) => object.metadata.resourceVersion === version) ?? during[0];
}
