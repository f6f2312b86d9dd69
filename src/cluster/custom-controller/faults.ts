/** Injected faults. They are configured through the container's environment, so they are part of the history. */
import { FAULT_VARIABLES } from "../../shared/contracts/controller";
import { applyMergePatch } from "../../shared/data/merge-patch";
import { at } from "../../shared/data/record";
import { deepEqual } from "../../shared/data/deep-equal";
import { isDeleting } from "../../kubernetes/api/objects/meta";
import type { ResourceDefinition } from "../../kubernetes/api/resource";
import type { ApiObject } from "../../kubernetes/api/types";
import { Informer } from "../../kubernetes/client/informer";
import type { RestClient } from "../../kubernetes/client/rest-client";
import type { Process } from "../../machine/kernel/process";
import { SECOND, type Micros } from "../../machine/kernel/time";
import type { Call } from "../../kubernetes/node/runtime/programs/call";
import { FatalProblem, printable } from "./limits";
import type { Write } from "./writes";

/** Delays every update after the initial list, and preserves their order. */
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

/** Unlike a merge patch, an update removes the entries that it leaves out of these fields. */
const REPLACED = ["spec", "data", "metadata.labels", "metadata.annotations", "metadata.finalizers"];

/** True if the cache shows that the write is not needed. Refusing such a write would test nothing. */
function isRedundant({ method, body }: Write, cached: ApiObject | undefined): boolean {
  if (method === "create") return cached !== undefined;
  if (cached === undefined) return true;
  if (method === "delete") return isDeleting(cached);
  if (method === "bind") return Boolean(at(cached, "spec.nodeName"));
  if (method === "update" && REPLACED.some((path) => !deepEqual(at(body, path), at(cached, path))))
    return false;
  return body !== undefined && deepEqual(applyMergePatch(cached, body), cached);
}

/** Later retries succeed, so that a controller with a long retry delay is refused only once. */
const REFUSAL_WINDOW: Micros = 5 * SECOND;

export class Faults {
  readonly #process: Process;
  readonly #watchDelays = new Map<string, Micros>();
  readonly #failedKind: string | undefined;
  #writesUntilCrash: number;
  readonly #failWriteAt: Micros;
  #writesToSkip: number;
  #retriesToRefuse: number;
  #refused: { readonly id: string; readonly at: Micros } | undefined;

  constructor({ process, variables, context }: Call) {
    const { watchDelay, crashAfterWrite, failWriteAfter, failWriteSkip, failWriteRetries } = FAULT_VARIABLES;
    const read = (variable: string, text = variables.get(variable) ?? ""): number =>
      text === "" ? Infinity : parseNumber(variable, text);
    const [failAfter, failedKind] = variables.get(failWriteAfter)?.split("=").reverse() ?? [];
    this.#failedKind = failedKind;
    this.#process = process;
    this.#writesUntilCrash = context.container.attempt === 0 ? read(crashAfterWrite) : Infinity;
    this.#failWriteAt = process.startedAt + read(failWriteAfter, failAfter) * SECOND;
    this.#writesToSkip = read(failWriteSkip, variables.get(failWriteSkip) || "0");
    this.#retriesToRefuse = read(failWriteRetries, variables.get(failWriteRetries) || "0");
    for (const entry of variables.get(watchDelay)?.split(",").filter(Boolean) ?? []) {
      const [kind = "", seconds = ""] = entry.trim().split("=");
      this.#watchDelays.set(kind, Math.round(parseNumber(watchDelay, seconds) * SECOND));
    }
  }

  createInformer(client: RestClient, def: ResourceDefinition): Informer<ApiObject> {
    const delay = this.#watchDelays.get(def.kind);
    return delay === undefined ? new Informer(client, def) : new DelayedInformer(client, def, delay);
  }

  /** Called before each write. `cached` is the write's object, if its kind is watched and it exists. */
  shouldRefuse(write: Write, isWatched: boolean, cached: ApiObject | undefined): boolean {
    const { now } = this.#process;
    if (now < this.#failWriteAt || (this.#failedKind ?? write.kind) !== write.kind) return false;
    if (isWatched && isRedundant(write, cached)) return false;
    const id = [write.method, write.kind, write.namespace, write.name].join("/");
    if (this.#refused)
      return (
        id === this.#refused.id && now < this.#refused.at + REFUSAL_WINDOW && this.#retriesToRefuse-- > 0
      );
    if (this.#writesToSkip-- > 0) return false;
    this.#refused = { id, at: now };
    return true;
  }

  /** Called after each successful write. One that leaves the cached version in place does not count. */
  shouldCrash(cached: ApiObject | undefined, stored: ApiObject | undefined): boolean {
    if (stored && stored.metadata.resourceVersion === cached?.metadata.resourceVersion) return false;
    return --this.#writesUntilCrash === 0;
  }
}
