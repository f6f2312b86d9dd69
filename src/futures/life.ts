import { Lazy } from "../shared/late";
import type { runScenario } from "./living/live";

/** The scenario runner. Loaded lazily, since the stage opens without it. */
export const lazyScenarioRunner = new Lazy<typeof runScenario>("what lives futures");
