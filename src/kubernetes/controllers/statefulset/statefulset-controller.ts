/** Manages ordered pods with stable identities (`pkg/controller/statefulset/stateful_set.go`). */
import { statefulSets } from "../../api/kinds/stateful-set";
import { compileLabelSelector, type Selector } from "../../api/requests/selector";
import type { StatefulSet } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import { ManagedPods } from "../pods/managed-pods";
import { revisionInformer } from "../pods/revision-informer";
import type { Controller } from "../table";
import { lazyWork } from "../work";
import type { SetTools } from "./sync";

const NAME = "statefulset-controller";
const WORKERS = 5;

class StatefulSetController implements Controller {
  readonly engine: Engine;
  readonly #tools: SetTools;

  constructor(context: ControllerContext) {
    const { process } = context;
    const client = context.client(NAME);
    this.engine = new Engine(process, { name: NAME, workers: WORKERS, sync: (key) => this.#sync(key) });
    const { engine } = this;
    const selectorOf = (set: StatefulSet): Selector => compileLabelSelector(set.spec.selector);
    const managed = new ManagedPods(context, { def: statefulSets, selectorOf, client, engine });
    managed.owners.addHandler({ onAdd: engine.enqueue, onUpdate: (_old, set) => engine.enqueue(set) });
    const revisions = revisionInformer(context);
    this.#tools = { process, client, recorder: context.recorder(NAME), engine, managed, revisions };
  }

  start(): void {
    const { managed, revisions } = this.#tools;
    this.engine.start([...managed.synced, revisions.synced]);
  }

  *#sync(key: string): Task<SyncError> {
    const set = this.#tools.managed.owners.get(key);
    return set === undefined
      ? undefined
      : yield* new (lazyWork.get().StatefulSetLook)(this.#tools, key, set).run();
  }
}

export function statefulSetController(context: ControllerContext): Controller {
  return new StatefulSetController(context);
}
