import { planFault } from "../../sim/cluster/faults/plan-fault";
import { faultPlanner } from "../../sim/cluster/faults/planner";

faultPlanner.provide(planFault);
