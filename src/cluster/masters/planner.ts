import type { MasterCommand } from "../../shared/contracts/masters";
import { Lazy } from "../../shared/lazy";
import type { Cluster } from "../cluster";
import type { Plan } from "../plan";

export const masterPlanner = new Lazy<(cluster: Cluster, command: MasterCommand) => Plan>(
  "master procedures",
);
