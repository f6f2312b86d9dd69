/**
 * Lazily loaded sync logic for objects that exist only once a user creates them. The controllers themselves watch
 * from the start.
 */
import { Lazy } from "../../shared/late";
import type { CronTurn } from "./cronjob/turn";
import type { releasePod } from "./job/finalizers";
import type { BudgetLook } from "./disruption/look";
import type { rollBack } from "./deployment/rollback";
import type { JobLook } from "./job/look";
import type { isFinished } from "./job/outcome";
import type { usageOf } from "../api/quota/usage";
import type { contentConditions } from "./namespaces/namespace-conditions";
import type { deleteContent } from "./namespaces/namespace-content";
import type { usedOf } from "./namespaces/quota-usage";
import type { AutoscalerLook } from "./podautoscaler/look";
import type { StatefulSetLook } from "./statefulset/look";

export interface LateWork {
  readonly AutoscalerLook: typeof AutoscalerLook;
  readonly BudgetLook: typeof BudgetLook;
  readonly CronTurn: typeof CronTurn;
  readonly JobLook: typeof JobLook;
  readonly StatefulSetLook: typeof StatefulSetLook;
  readonly contentConditions: typeof contentConditions;
  readonly deleteContent: typeof deleteContent;
  readonly isFinished: typeof isFinished;
  readonly releasePod: typeof releasePod;
  readonly rollBack: typeof rollBack;
  readonly usageOf: typeof usageOf;
  readonly usedOf: typeof usedOf;
}

export const lateWork = new Lazy<LateWork>("the work of controllers for what is rare");
