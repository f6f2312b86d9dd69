/** A cluster as a user of the page has it: its menus, its status, Why and the beats. */
import { faultActions } from "../../../app/ui/core/actions/fault-actions";
import { hostActions } from "../../../app/ui/core/actions/host-actions";
import type { Action } from "../../../app/ui/core/actions/types";
import type { Entity } from "../../../app/ui/core/navigation/entity-mark";
import { withLinks } from "../../../app/ui/core/scene/link-reasons";
import { targetOf } from "../../../app/ui/core/scene/use-inspection";
import type { PageRequest } from "../../../app/worker/protocol/protocol";
import type { ClusterConfig, Command } from "../../../cluster/commands";
import { SECOND } from "../../../machine/kernel/time";
import { inspect } from "../../../scene/inspection/inspect";
import type { Scene } from "../../../scene/model/scene";
import { SceneBuilder } from "../../../scene/scene-builder";
import type { Why } from "../../../scene/why/reasons";
import { assert } from "../../../shared/assert";
import { ClusterHarness } from "../../harness/cluster-harness";

/** The test's stand-in for the worker appends what the menus send. */
export const sent: PageRequest[] = [];

function commandOf(request: PageRequest, id: string): Command {
  if (request.t === "command") return request.command;
  if (request.t === "request") return { type: "http", id, request: request.request };
  assert(request.t === "shell", "a menu sends a command, a request or a line");
  return { type: "shell", id, session: request.session, line: request.line, width: request.width };
}

export class Stage {
  readonly world: ClusterHarness;
  readonly #builder: SceneBuilder;
  /** The keys of the beats so far. */
  readonly shownBeats = new Set<string | undefined>();
  scene: Scene;

  constructor(config: Partial<ClusterConfig>) {
    this.world = new ClusterHarness(config);
    this.#builder = new SceneBuilder(this.world.cluster);
    this.scene = this.#builder.snapshot();
  }

  /** The enabled items of the entity's menu, with those of its submenus and of "Break…". */
  menuOf(entity: Entity): Action[] {
    const context = { scene: this.scene, entity };
    const own = hostActions
      .filter(({ shown }) => shown?.(context))
      .flatMap((action) => action.children?.(context) ?? action);
    return own
      .flatMap((action) => (action.id === "break" ? faultActions(context) : action))
      .filter(({ enabled }) => enabled?.(context) ?? true);
  }

  /** @returns the commands of the action, without those that the cluster refuses */
  perform(action: Action, entity: Entity | null): Command[] {
    action.perform({ scene: this.scene, entity });
    const { cluster } = this.world;
    this.#builder.onUserAction();
    const commands = sent
      .splice(0)
      .map((request) => commandOf(request, `menu-${cluster.history.entries.length}`))
      .filter((command) => cluster.apply(command).ok);
    this.#frame();
    return commands;
  }

  /** Builds a frame each second. */
  wait(seconds: number): void {
    for (let second = 0; second < seconds; second++) {
      this.world.run(SECOND);
      this.#frame();
    }
  }

  /** @returns whether the condition has held for `seconds` in a row, within the limit */
  waitUntil(holds: () => boolean, seconds: number, limit: number): boolean {
    let held = 0;
    for (let second = 0; second < limit && held < seconds; second++) {
      this.wait(1);
      held = holds() ? held + 1 : 0;
    }
    return held === seconds;
  }

  #frame(): void {
    this.scene = this.#builder.snapshot();
    while (this.#builder.showNextBeat()) {
      this.scene = { ...this.scene, beat: this.#builder.beat };
      this.shownBeats.add(this.scene.beat?.key);
    }
  }

  why(entity: Entity): Why {
    const target = targetOf(entity);
    assert(target !== undefined, "the subject of a problem can be inspected");
    return withLinks(inspect(this.world.cluster, target).why, entity, this.scene.problems, this.scene, false);
  }
}
