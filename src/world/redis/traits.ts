import type { Traits } from "../kit/runtime";

export const TRAITS: Traits = { packaged: { "redis-cli": "redis" } };
