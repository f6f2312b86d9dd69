import { planFault } from "../../sim/cluster/faults/plan-fault";
import { faultPlanner } from "../../sim/cluster/faults/planner";
import { planStartStop } from "../../sim/cluster/start-stop/plan-start-stop";
import { startStopPlanner } from "../../sim/cluster/start-stop/planner";

faultPlanner.provide(planFault);
startStopPlanner.provide(planStartStop);
