import { planFault } from "../../../cluster/faults/plan-fault";
import { planLeak } from "../../../cluster/faults/plan-leak";
import { faultPlanner, leakPlanner } from "../../../cluster/faults/planner";

faultPlanner.provide(planFault);
leakPlanner.provide(planLeak);
