import "../../../../engine/lazy/whole";
import { SimulatedTarget } from "../simulated-target";
import { runSuite, type StoryRun } from "../stories/story-runner";
import { nodeDifferencesOf } from "./record";
import { IMAGE } from "./steps";
import { nodeSuitesOf } from "./stories";

/** Plays the named stories in the simulation, and returns their differences from the record. */
export async function simulatedDifferences(
  names: readonly string[],
  seed = 1,
  inspect?: (name: string, run: StoryRun, target: SimulatedTarget) => void,
): Promise<string[]> {
  const differences: string[] = [];
  for (const suite of nodeSuitesOf(names)) {
    const target = new SimulatedTarget(suite.layout, seed, { rounds: inspect !== undefined });
    // The guest has the image from the start.
    await target.onNode(`crictl pull ${IMAGE}`);
    await runSuite(target, suite, (name, run) => {
      differences.push(...nodeDifferencesOf(name, run));
      inspect?.(name, run, target);
    });
  }
  return differences;
}
