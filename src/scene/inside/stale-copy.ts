import type { Cluster } from "../../sim/cluster/cluster";
import type { Process } from "../../sim/kernel/process";
import type { StaleCopy } from "./round-types";

export const staleCopyOf = (_cluster: Cluster, _process: Process): StaleCopy | undefined => undefined;
