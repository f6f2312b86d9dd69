import { SimulatedTarget } from "../simulated-target";
import { daemonSet, SLEEPER } from "./manifests";
import { StoryRunner, runSuite, type StoryRun } from "./story-runner";
import { apply } from "./steps";
import { suitesOf } from "./suites";

/** Pre-pulls the images, because pulls are instant for the real cluster's fake kubelet. */
const PULL_IMAGES = [
  apply(
    daemonSet("a"),
    daemonSet("b", {}, {}, { image: "nginx:1.28" }),
    daemonSet("c", {}, { terminationGracePeriodSeconds: 1 }, SLEEPER),
  ),
  20,
  "delete ds a b c",
];

/** Runs the named stories in the simulation. */
export async function simulate(names: readonly string[], seed: number): Promise<Map<string, StoryRun>> {
  const takes = new Map<string, StoryRun>();
  for (const suite of suitesOf(names)) {
    const target = new SimulatedTarget(suite.layout, seed);
    await new StoryRunner(target, "default").run(PULL_IMAGES);
    await runSuite(target, suite, (name, take) => takes.set(name, take));
  }
  return takes;
}
