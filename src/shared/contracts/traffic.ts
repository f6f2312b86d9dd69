/** Ignores failure rates of up to 0.5 %, and failures that have ended. `okShare` is -1 without requests. */
export const isTrafficFailing = (traffic: {
  readonly okShare: number;
  readonly hasRecovered?: true;
}): boolean => traffic.okShare >= 0 && traffic.okShare < 0.995 && !traffic.hasRecovered;
