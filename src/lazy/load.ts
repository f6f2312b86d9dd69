/** Loads the optional modules asynchronously, so that the browser's worker can open the stage first. */
import "./units";

/** Parts that a running cluster never calls. Each is small, and serves particular requests of the page. */
const PAGE_PARTS = ["inspector", "inside", "diagrams", "sessions", "scenarios", "checklist"] as const;

/** Kubernetes and its machines, without other products or the API's descriptions. */
export const CORE_PARTS = [
  "requests",
  "faults",
  "twin",
  "guards",
  "expressions",
  "kinds",
  "workshop",
  "machines",
  "programs",
] as const;

/** Parts that a cluster may call at any time once it has received arbitrary input. */
export const SIMULATION_PARTS = [...CORE_PARTS, "tools", "images", "sites", "descriptions"] as const;

/** The files in `parts/`, in prefetch order. */
export const ALL_PARTS = [...PAGE_PARTS, ...SIMULATION_PARTS] as const;

export type LazyPart = (typeof ALL_PARTS)[number];

const IMPORTS = import.meta.glob("./parts/*.ts");

export async function loadPart(part: LazyPart): Promise<void> {
  await IMPORTS[`./parts/${part}.ts`]?.();
}
