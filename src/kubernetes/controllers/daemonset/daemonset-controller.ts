/** Runs one pod on every eligible node (`pkg/controller/daemon/daemon_controller.go`). */
import { deepEqual } from "../../../shared/data/deep-equal";
import { daemonSets } from "../../api/kinds/daemon-set";
import { nodes } from "../../api/kinds/node";
import { isDeleting } from "../../api/objects/meta";
import { compileLabelSelector } from "../../api/requests/selector";
import type { ControllerRevision, Node } from "../../api/types";
import { ItemBackoff } from "../../client/item-backoff";
import type { Task } from "../../../machine/kernel/task";
import { MINUTE, SECOND } from "../../../machine/kernel/time";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import { ManagedPods } from "../pods/managed-pods";
import { ownerOf } from "../pods/owners";
import { PodControl } from "../pods/pod-control";
import { revisionInformer } from "../pods/revision-informer";
import type { Controller } from "../table";
import { DaemonSetSync } from "./sync";
import { placement } from "./placement";
import type { DaemonTools } from "./sync";

const NAME = "daemonset-controller";
const WORKERS = 2;
const BACKOFF_INITIAL = SECOND;
const BACKOFF_MAX = 15 * MINUTE;

class DaemonSetController implements Controller {
  readonly engine: Engine;
  readonly #tools: DaemonTools;

  constructor(context: ControllerContext) {
    const { process } = context;
    const client = context.client(NAME);
    const recorder = context.recorder(NAME);
    const control = new PodControl(process, NAME, client, recorder);
    this.engine = new Engine(process, { name: NAME, workers: WORKERS, sync: (key) => this.#sync(key) });
    const { engine } = this;
    const managed = new ManagedPods(context, {
      def: daemonSets,
      selectorOf: (set) => compileLabelSelector(set.spec.selector),
      client,
      engine,
      expectations: control.expectations,
    });
    this.#tools = {
      process,
      client,
      recorder,
      control,
      engine,
      managed,
      nodes: context.informers.informer(nodes),
      revisions: revisionInformer(context),
      backoff: new ItemBackoff(BACKOFF_INITIAL, BACKOFF_MAX),
    };
    this.#listen();
  }

  start(): void {
    const { managed, nodes: machines, revisions } = this.#tools;
    this.engine.start([...managed.synced, machines.synced, revisions.synced]);
  }

  #listen(): void {
    const { enqueue } = this.engine;
    const { managed, nodes: machines, revisions, backoff } = this.#tools;
    const { owners } = managed;
    owners.addHandler({
      onAdd: enqueue,
      onUpdate: (_old, set) => enqueue(set),
      onDelete: (set) => backoff.forget(set.metadata.uid),
    });
    // As upstream, node deletion enqueues nothing: the node counts until its pod is garbage collected.
    machines.addHandler({
      onAdd: (node) => this.#nodeChanged(undefined, node),
      onUpdate: (old, node) => this.#nodeChanged(old, node),
    });
    const wake = (revision: ControllerRevision): void => {
      const set = ownerOf(owners, revision);
      if (set !== undefined) enqueue(set);
    };
    revisions.addHandler({ onUpdate: (_old, r) => wake(r), onDelete: wake });
  }

  /** Enqueues the DaemonSets affected by a node change. Ignores heartbeats. */
  #nodeChanged(old: Node | undefined, node: Node): void {
    const { owners } = this.#tools.managed;
    if (owners.size === 0) return;
    if (old !== undefined) {
      const same =
        deepEqual(old.metadata.labels, node.metadata.labels) && deepEqual(old.spec.taints, node.spec.taints);
      if (same) return;
    }
    for (const set of owners.values()) {
      const before = old === undefined ? undefined : placement(set, old);
      const after = placement(set, node);
      if (before?.run !== after.run || before?.stay !== after.stay) this.engine.enqueue(set);
    }
  }

  *#sync(key: string): Task<SyncError> {
    const { managed, control } = this.#tools;
    const set = managed.owners.get(key);
    if (set === undefined) {
      control.expectations.delete(key);
      return undefined;
    }
    return isDeleting(set) ? undefined : yield* new DaemonSetSync(this.#tools, key, set).run();
  }
}

export function daemonSetController(context: ControllerContext): Controller {
  return new DaemonSetController(context);
}
