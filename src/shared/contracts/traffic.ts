/** Ignores failure rates of up to 0.5 %. `okShare` is -1 without requests. */
export const isTrafficFailing = ({ okShare }: { readonly okShare: number }): boolean =>
  okShare >= 0 && okShare < 0.995;
