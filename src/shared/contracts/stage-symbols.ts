/** Stands for a node's network rules where a process name is expected: `worker-1/rules`. */
export const NODE_RULES = "rules";

/** `rules`, `network`: of a host. `frame`: around masters or workers. `endpoint`: the wires of a Service. */
export type SymbolType = "rules" | "frame" | "zone" | "rack" | "waiting" | "network" | "rail" | "endpoint";
