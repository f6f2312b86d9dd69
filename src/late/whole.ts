/**
 * The whole simulation at once, for everybody but the page's worker: whoever imports this has every part there is.
 * Tests begin with it, but for the core's: see `base.ts`.
 */
import "./units";

export { Cluster } from "../sim/cluster/cluster";

import.meta.glob("./parts/*.ts", { eager: true });
