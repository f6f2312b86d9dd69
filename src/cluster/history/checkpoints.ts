import type { Kernel } from "../../machine/kernel/kernel";
import { SECOND, type Micros } from "../../machine/kernel/time";
import type { Checkpoint } from "../commands";
import type { Recorded } from "../recorded";

/** This limit keeps a serialized history small. */
export const MAX_CHECKPOINTS = 24;
/** The minimum time between checkpoints. Doubles whenever there are too many. */
const INITIAL_GAP = 5 * SECOND;
const DIGITS = 8;

/** A short hash of the run so far. Call it only after all events due at this instant have run. */
export function shortHash(kernel: Kernel): string {
  return kernel.hash.slice(-DIGITS);
}

/**
 * A bounded set of run hashes, spread over the run.
 *
 * The selection depends only on the offered times, so a replay has the same checkpoints.
 */
export class Checkpoints {
  #kept: Checkpoint[] = [];
  #gap = INITIAL_GAP;

  get list(): readonly Checkpoint[] {
    return this.#kept;
  }

  /** Considers a checkpoint now. Called when the stage opens and before each command. */
  offer(kernel: Kernel, recorded: Recorded): void {
    const last = this.#kept.at(-1);
    if (last !== undefined && kernel.now - last.at < this.#gap) return;
    this.#kept = [...this.#kept, { at: kernel.now, hash: shortHash(kernel), seen: recorded.visibleDigest() }];
    while (this.#kept.length > MAX_CHECKPOINTS) this.#thin();
  }

  #thin(): void {
    this.#gap *= 2;
    let last: Micros = -this.#gap;
    this.#kept = this.#kept.filter(({ at }) => {
      if (at - last < this.#gap) return false;
      last = at;
      return true;
    });
  }
}
