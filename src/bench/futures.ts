import { Cluster } from "../late/whole";
import { MINUTE } from "../sim/kernel/time";
import { config, createDeployment, untilReady } from "./drive";
import { cost, type Measurement } from "./measure";

const FUTURES = 16;
const LENGTH = 10 * MINUTE;

/** Replays one history per scenario and powers off a machine, varying the machine and then the minute. */
export function futuresCase(): Measurement[] {
  const past = new Cluster(config({}));
  past.boot();
  createDeployment(past, "web", 12);
  untilReady(past, "web", 12);
  const { history, kernel } = past;
  const machines = [...past.recorded.nodes.values()].map(({ metadata }) => metadata.name);
  const { cpuMs } = cost(() => {
    for (let i = 0; i < FUTURES; i++) {
      const future = Cluster.replay(history, kernel.now + Math.floor(i / machines.length) * MINUTE);
      const done = future.apply({ type: "power-off", host: machines[i % machines.length] ?? "" });
      if (!done.ok) throw new Error(done.error);
      future.kernel.runUntil(kernel.now + LENGTH);
    }
  });
  return [{ name: "futures.cpu_ms", value: cpuMs, unit: "ms" }];
}
