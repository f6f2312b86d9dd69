import { Lazy } from "../../shared/lazy";
import type { StandbyPool } from "./standby-pool";

/** Until the pool has loaded, a rewind replays from the start, which gives the same result. */
export const lazyStandbyPool = new Lazy<typeof StandbyPool>("the standby clusters");
