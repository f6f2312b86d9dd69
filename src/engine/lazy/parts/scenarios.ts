import { lazyScenarioRunner } from "../../scenarios/lazy-runner";
import { runScenario } from "../../scenarios/runner/run-scenario";

lazyScenarioRunner.provide(runScenario);
