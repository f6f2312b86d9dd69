import { Lazy } from "../../shared/lazy";
import type { checklistOf } from "./checklist";

/** Loaded lazily, because only clusters that start empty have a checklist. */
export const lazyChecklist = new Lazy<typeof checklistOf>("the checklist");
