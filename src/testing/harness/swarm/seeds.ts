/** Seeds run without `faults.ts`, which would change their runs and hide the regressions that they cover. */
export const PLAIN_SEEDS: readonly number[] = [
  1, 2, 3, 4, 5, 7, 8, 9, 10, 11, 12, 13, 129, 139, 148, 155, 160, 161, 169, 173, 180, 198, 212, 225,
  328341663, 1222480477, 1696897339, 2217779193, 2448853673, 161099837, 1708423393, 2643004340, 2675250788,
  2736525517, 3030381890, 3092179320, 3279293457, 3417869133, 3437041861, 3688364292, 3703662359, 4012739532,
  4175586483, 4181271661, 1902122568, 3837323034, 872964179, 1795484418, 507466860, 3772800287,
];

/** These seeds run without `start-stop.ts`, so that they still reproduce their regressions. */
export const SEEDS_WITHOUT_STOPS: readonly number[] = [
  ...PLAIN_SEEDS,
  1018,
  1026,
  1044,
  2031,
  3068,
  3887871075,
];

/** These seeds run without `requests.ts`, so that they still reproduce their regressions. */
export const SEEDS_WITHOUT_TRACES: readonly number[] = [
  ...SEEDS_WITHOUT_STOPS,
  5001,
  5002,
  5003,
  3902836793,
  52760400,
  660066984,
  3524199975,
  935648914,
  2479430078,
  1706332463,
  2302606207,
  3180076077,
];

/** These seeds run without `masters.ts`, so that they still reproduce their regressions. */
export const SEEDS_WITH_FIXED_MASTERS: readonly number[] = [...SEEDS_WITHOUT_TRACES, 6001];

/** These seeds draw no layout, so that they still reproduce their regressions. */
export const SEEDS_WITH_DEDICATED_MASTERS: readonly number[] = [
  ...SEEDS_WITH_FIXED_MASTERS,
  280943310,
  3756416409,
];

/** Regression seeds, which run without leaks. Add a seed after fixing a bug that it found. */
export const KNOWN_SEEDS: readonly number[] = [
  ...SEEDS_WITH_DEDICATED_MASTERS,
  7001,
  7002,
  7011,
  7014,
  3000476213,
];

/** The known seeds that CI runs. They have 1, 3 and 5 masters, and together draw every fault and layout. */
export const SAMPLE_SEEDS: readonly number[] = [
  5, 1026, 5003, 7002, 7011, 280943310, 2302606207, 3524199975, 3756416409,
];

export const SOAK_SEEDS: readonly number[] = KNOWN_SEEDS.filter((seed) => !SAMPLE_SEEDS.includes(seed));
