/** The default configuration, shared by the page and headless runs, so that a seed alone identifies a run. */
export const DEFAULT_CLUSTER = {
  seed: 1,
  masters: 3,
  workers: 3,
  cloud: true,
  workload: "web",
  traffic: 10,
} as const;

/** The defaults of a cluster that the user builds. */
export const EMPTY_CLUSTER = { ...DEFAULT_CLUSTER, masters: 1, workers: 2, empty: true } as const;
