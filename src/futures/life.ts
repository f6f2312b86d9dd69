import { Late } from "../shared/late";
import type { liveFuture } from "./living/live";

/** The scenario runner. Loaded lazily, since the stage opens without it. */
export const futureLife = new Late<typeof liveFuture>("what lives futures");
