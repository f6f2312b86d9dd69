import type { FaultName } from "../../shared/contracts/faults";
import type { Kernel } from "./kernel";

export interface ActiveFault {
  readonly fault: FaultName;
  readonly target: string;
  readonly since: number;
}

/**
 * Tracks active faults, whether caused by a command, a shell or the simulation. For views only: no process reads it.
 */
export class FaultLog {
  /** The active faults. The array is replaced on each change. */
  active: readonly ActiveFault[] = [];
  /** Every kind of fault that has occurred. */
  readonly everActive = new Set<FaultName>();
  readonly #kernel: Kernel;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** Turns a fault on or off, and records a change as a fact. */
  note(fault: FaultName, target: string, on: boolean): void {
    const others = this.active.filter((entry) => entry.fault !== fault || entry.target !== target);
    if (on === others.length < this.active.length) return;
    this.everActive.add(fault);
    this.active = on ? [...others, { fault, target, since: this.#kernel.now }] : others;
    this.#kernel.fact("fault", target, { fault, on });
  }
}
