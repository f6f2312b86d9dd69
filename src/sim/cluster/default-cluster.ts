/** The default configuration, shared by the page and headless runs, so that a seed alone identifies a run. */
export const DEFAULT_CLUSTER = {
  seed: 1,
  masters: 3,
  workers: 3,
  cloud: true,
  workload: "web",
  traffic: 10,
} as const;
