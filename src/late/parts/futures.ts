import { lazyScenarioRunner } from "../../futures/lazy-runner";
import { runScenario } from "../../futures/living/run-scenario";

lazyScenarioRunner.provide(runScenario);
