import { Lazy } from "../../shared/lazy";
import type { inspect } from "./inspect";

/** The inspector's data source. Loaded lazily, since it is not needed before the stage opens. */
export const inspector = new Lazy<typeof inspect>("the inspector");
