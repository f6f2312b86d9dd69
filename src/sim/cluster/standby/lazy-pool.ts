import { Lazy } from "../../../shared/lazy";
import type { StandbyPool } from "./standby-pool";

/** Until it has loaded, a rewind replays from the start, with the same result. */
export const lazyStandbyPool = new Lazy<typeof StandbyPool>("the standby clusters");
