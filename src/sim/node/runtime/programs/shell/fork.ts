import { MS } from "../../../../kernel/time";

/** A program takes at least this long: a fork, an exec. */
export const FORK = 2 * MS;
