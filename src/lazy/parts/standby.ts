import { lazyStandbyPool } from "../../sim/cluster/standby/lazy-pool";
import { StandbyPool } from "../../sim/cluster/standby/standby-pool";

lazyStandbyPool.provide(StandbyPool);
