import type { ObjectFact } from "../../apiserver/storage/stored-value";
import type { Fact } from "../../kernel/trace";

/** Reports a violated invariant with its evidence. */
export type Report = (invariant: string, evidence: string) => void;

/** What one write did to an object. */
export interface Change extends ObjectFact {
  readonly at: number;
  /** `pods/default/web-1`. */
  readonly subject: string;
  /** The first part of it. */
  readonly resource: string;
}

/** Keeps an eye on some promises. */
export interface Watcher {
  /** Something has been recorded, or time has passed. */
  look?(): void;
  /** Each write, in order. */
  changed?(change: Change): void;
  /** Each other fact. */
  happened?(fact: Fact): void;
  /** Somebody has put an older state of the cluster in the place of this one: its past does not bind it. */
  restored?(): void;
}
