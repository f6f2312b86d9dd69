/**
 * Imports all optional modules eagerly, for every entry point except the browser's worker. Also the setup file of
 * tests, except the core's: see `base.ts`.
 */
import "./embedded-quickjs";
import "./units";

export { Cluster } from "../../cluster/cluster";
export { controllerWatchdog } from "../../cluster/custom-controller/lazy-watchdog";

import.meta.glob("./parts/*.ts", { eager: true });
