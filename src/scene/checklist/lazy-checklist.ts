import { Lazy } from "../../shared/lazy";
import type { checklistOf } from "./checklist";

/** Only clusters that start empty need it. */
export const lazyChecklist = new Lazy<typeof checklistOf>("the checklist");
