/** Stands for a node's network rules where a process name is expected: `worker-1/rules`. */
export const NODE_RULES = "rules";

/**
 * Stage symbols. `rules` and `network` belong to a host, `frame` surrounds the masters or workers, and `endpoint` is a
 * line from a Service to a pod.
 */
export type SymbolType = "rules" | "frame" | "zone" | "rack" | "waiting" | "network" | "rail" | "endpoint";
