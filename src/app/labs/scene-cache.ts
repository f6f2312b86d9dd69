/** The scenes of a test. Most polls find a cluster at rest, and a snapshot costs more than simulating that time. */
import type { Cluster } from "../../cluster/cluster";
import type { Scene } from "../../scene/model/scene";
import { SceneBuilder } from "../../scene/scene-builder";
import { trafficView } from "../../scene/views/outside-view";
import { SECOND } from "../lessons/judge/run-moves";
import { isSettled } from "../lessons/judge/settled";

/** Limits the delay of a change that leaves no record, such as a Lease that expires. */
const MAX_AGE = 5 * SECOND;

const isAtRest = (scene: Scene): boolean => scene.problems.length === 0 && isSettled(scene);

export class SceneCache {
  readonly #cluster: Cluster;
  readonly #builder: SceneBuilder;
  readonly #onSnapshot: (() => void) | undefined;
  #latest: { readonly scene: Scene; readonly version: string; readonly expiresAt: number } | undefined;

  constructor(cluster: Cluster, onSnapshot?: () => void) {
    this.#onSnapshot = onSnapshot;
    this.#cluster = cluster;
    this.#builder = new SceneBuilder(cluster);
  }

  /** Processes new facts, before the trace drops them. */
  poll(): void {
    this.#builder.poll();
  }

  current(): Scene {
    const { now } = this.#cluster.kernel;
    const [latest, version] = [this.#latest, this.#version()];
    if (latest?.version !== version || now > latest.expiresAt) {
      const scene = this.#builder.snapshot();
      this.#onSnapshot?.();
      this.#latest = { scene, version, expiresAt: isAtRest(scene) ? now + MAX_AGE : now };
      return scene;
    }
    if (latest.scene.time === now) return latest.scene;
    const scene = { ...latest.scene, time: now, traffic: trafficView(this.#cluster) };
    this.#latest = { ...latest, scene };
    return scene;
  }

  /** Changes with each command, fact, traced request, failed request of a user, and write except to a Lease. */
  #version(): string {
    const { history, kernel, recorded, traces, machines } = this.#cluster;
    recorded.refresh();
    const writes = recorded.version + recorded.nodes.version + recorded.events.version;
    return [
      history.entries.length,
      kernel.trace.lastFact,
      traces.at(-1)?.id,
      machines.users.failures,
      writes,
    ].join();
  }
}
