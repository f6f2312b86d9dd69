/** Doubles each replica count that a deck states, and the counts above one that its conditions wait for. */
export const withDoubledReplicas = (deck: string): string =>
  deck
    .replaceAll(
      /(?<=--replicas=|\breplicas: |^ *scale \S+ to )\d+|(?<=\b(?:web|api|db)\.(?:believed|ready|wanted) (?:is|less than) )[2-9]\b/gm,
      (count) => String(2 * Number(count)),
    )
    .replaceAll(/(?<=^wait until \S+\.(?:believed|ready)) is 1$/gm, " at least 1");
