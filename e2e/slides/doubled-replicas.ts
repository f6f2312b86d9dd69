const STATED = /(?<=--replicas=|\breplicas: |^ *scale \S+ to )\d+/gm;
/** Only for the shop's workloads, since a DaemonSet keeps its count. */
const AWAITED = /(?<=\b(?:web|api|db)\.(?:believed|ready|wanted) (?:is|less than) )[2-9]\b/g;
/** One replica may be the default, which stays. */
const AWAITED_ONE = /(?<=^wait until \S+\.(?:believed|ready)) is 1$/gm;

const doubled = (count: string): string => String(2 * Number(count));

/** Doubles each replica count that a lecture states, and those that it waits for. */
export const withDoubledReplicas = (deck: string): string =>
  deck.replaceAll(STATED, doubled).replaceAll(AWAITED, doubled).replaceAll(AWAITED_ONE, " at least 1");
