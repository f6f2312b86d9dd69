/**
 * Controllers for kinds that a typical cluster has no objects of. Each is created when the first such object
 * appears, and its code (`lazy-table.ts`) loads lazily. Until then they cost nothing: the garbage collector already
 * has an informer for every kind.
 */
import { assert } from "../../shared/assert";
import { Lazy } from "../../shared/lazy";
import type { ResourceDefinition } from "../api/resource";
import type { ApiObject } from "../api/types";
import type { Task } from "../kernel/task";
import type { ControllerContext } from "./framework/context";
import type { Controller, ControllerEntry } from "./table";

type Maker = ControllerEntry["make"];

/** The code of the controllers, by name. */
export const lazyControllers = new Lazy<Readonly<Record<string, Maker>>>("the controllers of rare kinds");

/** A kind whose objects start a controller. `when` filters the objects on add and update. */
export interface Trigger<T extends ApiObject = ApiObject> {
  readonly def: ResourceDefinition<T>;
  when?(obj: T): boolean;
}

/** The entry of a controller that begins when an object of one of these kinds is there. */
export function lazyController(name: string, ...triggers: readonly Trigger[]): ControllerEntry {
  return { name, make: (context) => new LazyController(name, triggers, context) };
}

class LazyController implements Controller {
  readonly #name: string;
  readonly #context: ControllerContext;
  #made = false;
  /** What it shows of itself: before it is made, that it has nothing to do. */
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

  /** It begins by itself, when there is something to do. */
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
