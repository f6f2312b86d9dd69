import type { Traits } from "../kit/runtime";

export const TRAITS: Traits = { emptyPages: { Prometheus: "# No metrics are modelled.\n" } };
