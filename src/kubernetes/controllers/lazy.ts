/**
 * Controllers for kinds that a typical cluster has no objects of. Each is created when the first such object
 * appears, and its code (`lazy-table.ts`) loads lazily. Until then they cost nothing: the garbage collector already
 * has an informer for every kind.
 */
import { assert } from "../../shared/assert";
import { Lazy } from "../../shared/lazy";
import type { ResourceDefinition } from "../api/resource";
import type { ApiObject } from "../api/types";
import type { Task } from "../../machine/kernel/task";
import type { ControllerContext } from "./framework/context";
import type { Controller, ControllerEntry } from "./table";

type Maker = ControllerEntry["make"];

/** Controller factories by name. */
export const lazyControllers = new Lazy<Readonly<Record<string, Maker>>>("the controllers of rare kinds");

/** A kind whose objects start a controller. `when` filters the objects on add and update. */
export interface Trigger<T extends ApiObject = ApiObject> {
  readonly def: ResourceDefinition<T>;
  when?(obj: T): boolean;
}

/** Defines a controller that starts when an object matches one of the triggers. */
export function lazyController(name: string, ...triggers: readonly Trigger[]): ControllerEntry {
  return { name, make: (context) => new LazyController(name, triggers, context) };
}

class LazyController implements Controller {
  readonly #name: string;
  readonly #context: ControllerContext;
  #made = false;
  /** An idle placeholder until the controller is created. */
  engine: Controller["engine"];

  constructor(name: string, triggers: readonly Trigger[], context: ControllerContext) {
    this.#name = name;
    this.#context = context;
    this.engine = { name, queueLength: 0, processing: [], lastDecision: undefined, decisions: [] };
    for (const trigger of triggers) {
      const look = (obj: ApiObject): void => {
        if (!this.#made && (trigger.when?.(obj) ?? true)) this.#begin();
      };
      context.informers.informer(trigger.def).addHandler({ onAdd: look, onUpdate: (_, obj) => look(obj) });
    }
  }

  /** No-op: a trigger starts the controller. */
  start(): void {}

  #begin(): void {
    this.#made = true;
    this.#context.process.spawn(this.#name, this.#make());
  }

  *#make(): Task {
    // Yield first: handlers must not be added while the informers are dispatching an event.
    yield 0;
    const make = lazyControllers.get()[this.#name];
    assert(make !== undefined, () => `there is no code of ${this.#name}`);
    const controller = make(this.#context);
    this.engine = controller.engine;
    this.#context.informers.start(this.#context.process);
    controller.start();
  }
}
