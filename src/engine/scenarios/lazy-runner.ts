import { Lazy } from "../../shared/lazy";
import type { runScenario } from "./runner/run-scenario";

/** The scenario runner. Loaded lazily, since the stage opens without it. */
export const lazyScenarioRunner = new Lazy<typeof runScenario>("the scenario runner");
