import type { ObjectFact } from "../../../kubernetes/apiserver/storage/stored-value";
import type { Fact } from "../../../machine/kernel/trace";

/** Reports a violated invariant with its evidence. */
export type Report = (invariant: string, evidence: string) => void;

/** One write to an object. */
export interface Change extends ObjectFact {
  readonly at: number;
  /** The object's path, e.g. `pods/default/web-1`. */
  readonly subject: string;
  /** The first segment of `subject`. */
  readonly resource: string;
}

/** Checks a group of invariants. */
export interface Watcher {
  /** Called after a write, or when time has passed. */
  look?(): void;
  /** Called for each write, in order. */
  changed?(change: Change): void;
  /** Called for each fact that is not a write. */
  happened?(fact: Fact): void;
  /** Called after an etcd restore, which invalidates earlier observations. */
  restored?(): void;
}
