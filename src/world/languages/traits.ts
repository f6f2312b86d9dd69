import type { Traits } from "../kit/runtime";

export const TRAITS: Traits = { packaged: { python: "python", python3: "python" } };
