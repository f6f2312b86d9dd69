/** Static analysis and completion of command lines. */
import { Late } from "../../shared/late";
import type * as completion from "./completion";
import type * as reading from "./read-only";

export const lines = new Late<typeof completion & typeof reading>("what reads lines of a shell");
