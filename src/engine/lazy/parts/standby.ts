import { lazyStandbyPool } from "../../../cluster/standby/lazy-pool";
import { StandbyPool } from "../../../cluster/standby/standby-pool";

lazyStandbyPool.provide(StandbyPool);
