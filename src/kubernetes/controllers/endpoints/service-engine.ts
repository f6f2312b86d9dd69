import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import { DefaultLimiter } from "../../client/rate-limiter";
import { Engine, type SyncError } from "../framework/engine";
import type { EngineName } from "../framework/failures";

const WORKERS = 5;
const MAX_RETRIES = 15;
/** The initial retry backoff. */
export const FIRST_RETRY = 1 * SECOND;
const LAST_RETRY = 1000 * SECOND;

/** Marks the Endpoints and EndpointSlices of headless Services. */
export const HEADLESS_LABEL = "service.kubernetes.io/headless";

/** Creates an engine with the retry policy shared by both endpoint controllers. */
export function serviceEngine(
  process: Process,
  name: EngineName,
  sync: (key: string) => Task<SyncError>,
): Engine {
  return new Engine(process, {
    name,
    workers: WORKERS,
    sync,
    limiter: new DefaultLimiter(FIRST_RETRY, LAST_RETRY),
    maxRetries: MAX_RETRIES,
  });
}
