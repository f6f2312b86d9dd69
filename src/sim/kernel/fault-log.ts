import type { FaultName } from "../../shared/faults";
import type { Kernel } from "./kernel";

export interface ActiveFault {
  readonly fault: FaultName;
  readonly target: string;
  readonly since: number;
}

/** What is broken now, whether by a command, by a shell or by itself. For those who look: no process reads it. */
export class FaultLog {
  /** Replaced with each change. */
  active: readonly ActiveFault[] = [];
  /** All that was ever broken. */
  readonly hasBeen = new Set<FaultName>();
  readonly #kernel: Kernel;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** A change is a fact of the trace. */
  note(fault: FaultName, target: string, on: boolean): void {
    const others = this.active.filter((one) => one.fault !== fault || one.target !== target);
    if (on === others.length < this.active.length) return;
    this.hasBeen.add(fault);
    this.active = on ? [...others, { fault, target, since: this.#kernel.now }] : others;
    this.#kernel.fact("fault", target, { fault, on });
  }
}
