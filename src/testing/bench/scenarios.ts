import { Cluster } from "../../engine/lazy/whole";
import { MINUTE } from "../../machine/kernel/time";
import { config, createDeployment, untilReady } from "./drive";
import { measureCost, type Measurement } from "./measure";

const SCENARIO_COUNT = 16;
const DURATION = 10 * MINUTE;

/** Replays one history per scenario and powers off a machine, varying the machine and then the minute. */
export function scenariosCase(): Measurement[] {
  const past = new Cluster(config({}));
  past.boot();
  createDeployment(past, "web", 12);
  untilReady(past, "web", 12);
  const { history, kernel } = past;
  const machines = [...past.recorded.nodes.values()].map(({ metadata }) => metadata.name);
  const { cpuMs } = measureCost(() => {
    for (let i = 0; i < SCENARIO_COUNT; i++) {
      const replayed = Cluster.replay(history, kernel.now + Math.floor(i / machines.length) * MINUTE);
      const done = replayed.apply({ type: "power-off", host: machines[i % machines.length] ?? "" });
      if (!done.ok) throw new Error(done.error);
      replayed.kernel.runUntil(kernel.now + DURATION);
    }
  });
  return [{ name: "futures.cpu_ms", value: cpuMs, unit: "ms" }];
}
