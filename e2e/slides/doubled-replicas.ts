const STATED = /(?<=--(?:set )?replicas=|\breplicas: |^ *scale \S+ to )\d+/gm;
/** Only for the shop's workloads, since a DaemonSet keeps its count. */
const AWAITED = /(?<=\b(?:web|api|db)\.(?:believed|ready|wanted|endpoints) (?:is|less than) )[2-9]\b/g;
/** One replica may be the default, which stays. */
const AWAITED_ONE = /(?<=^wait until \S+\.(?:believed|ready)) is 1$/gm;

/** The slide goes on to show what happens to the second pod and its claim, so that pod must still be removed. */
const SCALED_TO_FIRST_POD = /scale statefulset \S+ --replicas=1$/;

/** kubectl prints at most three endpoints, so the list of all of them no longer occurs. */
const MARKED_ENDPOINTS = /^ +mark: \{\w*endpoints\}$/gim;

const doubled = (count: string): string => String(2 * Number(count));

/** A slide on preemption fills its node, so twice the pods must request the same CPU in total. */
const withHalvedRequests = (slide: string): string =>
  slide.includes("priorityClassName:")
    ? slide.replaceAll(/(?<=requests: \{ cpu: )\d+(?= )/g, (cores) => String(Number(cores) / 2))
    : slide;

/** Doubles each replica count that a lecture states, and those that it waits for. */
export const withDoubledReplicas = (deck: string): string =>
  deck
    .split(/^(?=## )/m)
    .map(withHalvedRequests)
    .join("")
    .split("\n")
    .map((line) => (SCALED_TO_FIRST_POD.test(line) ? line : line.replaceAll(STATED, doubled)))
    .join("\n")
    .replaceAll(MARKED_ENDPOINTS, "  mark: ENDPOINTS")
    .replaceAll(AWAITED, doubled)
    .replaceAll(AWAITED_ONE, " at least 1");
