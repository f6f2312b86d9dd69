import { Late } from "../../shared/late";
import type { lookInside } from "./inside";

/** Makes the pictures of what happens inside components. Only the noting of rounds is there from the start. */
export const visitor = new Late<typeof lookInside>("what looks inside components");
