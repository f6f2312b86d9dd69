import { lazyScenarioRunner } from "../../futures/life";
import { runScenario } from "../../futures/living/live";

lazyScenarioRunner.provide(runScenario);
