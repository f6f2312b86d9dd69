/**
 * Controllers of kinds that an ordinary cluster has no objects of. They are made when the first such object is seen,
 * and their code (`late-table.ts`) is not among what the page loads first. Until then they cost nothing: the garbage
 * collector has an informer of every kind anyway.
 */
import { assert } from "../../shared/assert";
import { Late } from "../../shared/late";
import type { ResourceDefinition } from "../api/resource";
import type { ApiObject } from "../api/types";
import type { Task } from "../kernel/task";
import type { ControllerContext } from "./framework/context";
import type { Controller, ControllerEntry } from "./table";

type Maker = ControllerEntry["make"];

/** The code of the controllers, by name. */
export const lateControllers = new Late<Readonly<Record<string, Maker>>>("the controllers of rare kinds");

/** A kind whose objects call for a controller. `when`: only some do; they are asked when they appear or change. */
export interface Trigger<T extends ApiObject = ApiObject> {
  readonly def: ResourceDefinition<T>;
  when?(obj: T): boolean;
}

/** The entry of a controller that begins when an object of one of these kinds is there. */
export function late(name: string, ...triggers: readonly Trigger[]): ControllerEntry {
  return { name, make: (context) => new LateController(name, triggers, context) };
}

class LateController implements Controller {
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
    // The informers are just telling their handlers of a change, and must not get new ones meanwhile.
    yield 0;
    const make = lateControllers.get()[this.#name];
    assert(make !== undefined, () => `there is no code of ${this.#name}`);
    const controller = make(this.#context);
    this.engine = controller.engine;
    this.#context.informers.start(this.#context.process);
    controller.start();
  }
}
