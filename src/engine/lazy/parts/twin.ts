/** Restores a twin of a real cluster from its dump. */
import { checkTwin, twinFaultsOf } from "../../../scene/twin-check";
import { twinFaults } from "../../../scene/twin-faults";
import { twinSettling } from "../../../cluster/cluster";
import { RestoredTwin } from "../../../cluster/twin/restored-twin";
import { twinRestorer } from "../../../cluster/twin/twin-restorer";
import { settle } from "../../../cluster/twin/settling";

twinRestorer.provide((config, hash) => new RestoredTwin(config, hash));
twinSettling.provide((cluster) => settle(cluster, checkTwin));
twinFaults.provide(twinFaultsOf);
