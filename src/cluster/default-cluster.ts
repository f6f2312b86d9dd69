/** The defaults of headless runs, lessons, decks and figures. These omit default values, so none of them may change. */
export const DEFAULT_CLUSTER = {
  seed: 1,
  masters: 3,
  workers: 3,
  cloud: true,
  workload: "web",
  traffic: 10,
} as const;

/** The page's first cluster. A release of its workload fails no request. */
export const PAGE_CLUSTER = { ...DEFAULT_CLUSTER, workload: "web-graceful" } as const;

/** The defaults of a cluster that the user builds. */
export const EMPTY_CLUSTER = { ...DEFAULT_CLUSTER, masters: 1, workers: 2, empty: true } as const;
