import { expect, it } from "vitest";
import { Rng } from "../../kernel/rng";
import { SECOND } from "../../kernel/time";
import { ClusterHarness } from "../../testing/cluster-harness";
import { healthViolations } from "../../testing/swarm/health";
import { startOrStopRandomly } from "../../testing/swarm/start-stop";
import { EMPTY_CLUSTER } from "../default-cluster";
import { missingStarts } from "./start-order";

it.each(Array.from({ length: 30 }, (_, i) => i + 1))(
  "ends healthy after random Starts and Stops, seed %i",
  (seed) => {
    const world = new ClusterHarness({ ...EMPTY_CLUSTER, seed, masters: seed % 5 === 0 ? 3 : 1, traffic: 1 });
    const { cluster } = world;
    const rng = new Rng(seed, "order");
    for (let left = rng.between(5, 25); left > 0; left--) {
      startOrStopRandomly(cluster, rng);
      world.run(rng.below(30 * SECOND));
    }
    const problems = () => [
      ...missingStarts(cluster),
      ...healthViolations(cluster),
      ...(cluster.machines.users.outcomes().ok > 0 ? [] : ["no user is served"]),
    ];
    for (let left = 100; left > 0 && problems().length > 0; left--) {
      const [next] = missingStarts(cluster);
      if (next) world.do(next);
      world.run(10 * SECOND);
    }
    expect(problems()).toEqual([]);
  },
);
