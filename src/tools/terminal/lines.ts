/** Static analysis and completion of command lines. */
import { Lazy } from "../../shared/lazy";
import type * as completion from "./completion";
import type * as reading from "./read-only";

export const lines = new Lazy<typeof completion & typeof reading>("the command line parser");
