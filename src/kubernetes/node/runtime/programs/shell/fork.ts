import { MS } from "../../../../../machine/kernel/time";

/** The cost of fork and exec, which is a program's minimum run time. */
export const FORK = 2 * MS;
