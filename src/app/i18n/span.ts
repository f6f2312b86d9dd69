/** Formats microseconds as "5 ms" or "12 s". */
export const formatShortDuration = (us: number): string =>
  us < 1e6 ? `${Math.round(us / 1000)} ms` : `${Math.round(us / 1e6)} s`;
