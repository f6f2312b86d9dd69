/** Faults that the container's environment asks for, so that they are part of the history. */
import { FAULT_VARIABLES } from "../../shared/contracts/controller";
import type { ResourceDefinition } from "../api/resource";
import type { ApiObject } from "../api/types";
import { Informer } from "../client/informer";
import type { RestClient } from "../client/rest-client";
import type { Process } from "../kernel/process";
import { SECOND, type Micros } from "../kernel/time";
import type { Call } from "../node/runtime/programs/call";
import { FatalProblem, printable } from "./limits";

/** Delivers all but the first list late, in order. */
class DelayedInformer extends Informer<ApiObject> {
  readonly #process: Process;
  readonly #delay: Micros;
  #isDelivering = false;

  constructor(client: RestClient, def: ResourceDefinition, delay: Micros) {
    super(client, def);
    this.#process = client.process;
    this.#delay = delay;
  }

  override replace(items: readonly ApiObject[]): void {
    this.#later(() => super.replace(items));
  }

  override upsert(object: ApiObject): void {
    this.#later(() => super.upsert(object));
  }

  override remove(object: ApiObject): void {
    this.#later(() => super.remove(object));
  }

  #later(change: () => void): void {
    const deliver = (): void => {
      this.#isDelivering = true;
      change();
      this.#isDelivering = false;
    };
    if (this.#isDelivering || !this.synced.settled) change();
    else this.#process.after(this.#delay, deliver, undefined);
  }
}

function parseNumber(variable: string, text: string): number {
  if (/^\d{1,6}(?:\.\d+)?$/.test(text)) return Number(text);
  throw new FatalProblem("startup", printable(`${variable}: expected a number, got "${text}"`));
}

export class Faults {
  readonly #process: Process;
  readonly #watchDelays = new Map<string, Micros>();
  #writesUntilCrash: number;
  #failWriteAt: Micros;

  constructor({ process, variables, context }: Call) {
    const { watchDelay, crashAfterWrite, failWriteAfter } = FAULT_VARIABLES;
    const read = (variable: string): number => {
      const text = variables.get(variable) ?? "";
      return text === "" ? Infinity : parseNumber(variable, text);
    };
    this.#process = process;
    this.#writesUntilCrash = context.container.attempt === 0 ? read(crashAfterWrite) : Infinity;
    this.#failWriteAt = process.startedAt + read(failWriteAfter) * SECOND;
    for (const entry of variables.get(watchDelay)?.split(",").filter(Boolean) ?? []) {
      const [kind = "", seconds = ""] = entry.trim().split("=");
      this.#watchDelays.set(kind, Math.round(parseNumber(watchDelay, seconds) * SECOND));
    }
  }

  createInformer(client: RestClient, def: ResourceDefinition): Informer<ApiObject> {
    const delay = this.#watchDelays.get(def.kind);
    return delay === undefined ? new Informer(client, def) : new DelayedInformer(client, def, delay);
  }

  /** Called before each write. */
  shouldRefuse(): boolean {
    if (this.#process.now < this.#failWriteAt) return false;
    this.#failWriteAt = Infinity;
    return true;
  }

  /** Called after each successful write. */
  shouldCrash(): boolean {
    return --this.#writesUntilCrash === 0;
  }
}
