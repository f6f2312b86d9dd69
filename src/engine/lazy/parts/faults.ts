import { planFault } from "../../../cluster/faults/plan-fault";
import { faultPlanner } from "../../../cluster/faults/planner";

faultPlanner.provide(planFault);
