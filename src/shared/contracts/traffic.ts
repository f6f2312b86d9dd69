/** Ignores failure rates of up to 0.5 %, and failures that have ended. `okShare` is -1 without requests. */
export const isTrafficFailing = (traffic: {
  readonly okShare: number;
  readonly hasRecovered?: true;
}): boolean => traffic.okShare >= 0 && traffic.okShare < 0.995 && !traffic.hasRecovered;

/** Every picture shows, and counts, this many of the users' last responses. */
export const SHOWN_RESPONSES = 40;

export const failuresAmong = (responses: readonly boolean[]): number =>
  responses.filter((isOk) => !isOk).length;
