/** Reports a cluster's writes, also those that leave no fact in the trace. Observing must not influence the run. */
import type { Kernel } from "../../machine/kernel/kernel";
import type { ApiObject } from "../api/types";
import type { AdmissionAttributes } from "./admission/plugin";
import type { Write } from "./storage/stored-value";

export interface ApiObserver {
  /** etcd has committed the write. `object` is its new state, or its last one if it was removed. */
  onStored(object: ApiObject, write: Write, isRemoved: boolean): void;
  /** `sender` is the client's PID. `body` is undefined for a stream, and for a document such as discovery. */
  onServed(sender: number, body: unknown): void;
  /** `rule` is a webhook's configuration, or a policy's binding. */
  onDenied(rule: ApiObject, request: AdmissionAttributes): void;
  /** `request.object` is the result, which may equal `before`. */
  onMutated(rule: ApiObject, request: AdmissionAttributes, before: ApiObject | undefined): void;
}

export const apiObservers = new WeakMap<Kernel, ApiObserver>();
