import { Cluster } from "../../cluster/cluster";
import { Rng } from "../../machine/kernel/rng";
import { SECOND } from "../../machine/kernel/time";
import { performRandomAction } from "./swarm/actions";
import { RecordedRun } from "./recorded-run";
import { ClusterHarness } from "./cluster-harness";

const ACTION_COUNT = 10;

/** Records a session of random actions and undos. */
export function randomRun(seed: number): RecordedRun {
  const rng = new Rng(seed, "random run");
  const config = { seed, masters: rng.pick([1, 3]), workers: rng.between(2, 4), traffic: rng.below(40) };
  let { cluster } = new ClusterHarness(config);
  const run = new RecordedRun(`random run ${seed}`, cluster.config);
  for (let actionCount = 0; actionCount < ACTION_COUNT; actionCount++) {
    if (rng.chance(150_000)) cluster = withoutSome(cluster, rng);
    else performRandomAction(cluster, rng);
    const { kernel } = cluster;
    for (let looks = rng.between(1, 20); looks > 0; looks--) {
      kernel.runUntil(kernel.now + rng.below(SECOND));
      run.look(cluster);
    }
  }
  return run;
}

/** Returns the cluster rewound to before a random action. */
function withoutSome(cluster: Cluster, rng: Rng): Cluster {
  const { history } = cluster;
  if (history.entries.length === 0) return cluster;
  const first = rng.below(history.entries.length);
  return Cluster.replay({ ...history, entries: history.entries.slice(0, first) }, history.entries[first]?.at);
}
