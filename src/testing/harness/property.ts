/** fast-check with a fixed seed, so that property tests are reproducible. Change the seed to explore more cases. */
import * as fc from "fast-check";

fc.configureGlobal({ seed: 1 });

export { fc };
