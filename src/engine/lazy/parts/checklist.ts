import { checklistOf } from "../../../scene/checklist/checklist";
import { lazyChecklist } from "../../../scene/checklist/lazy-checklist";

lazyChecklist.provide(checklistOf);
