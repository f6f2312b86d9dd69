/** Undefined for anything but digits, such as `2.5`, `2,5`, `-1` or `1e3`. */
export const wholeNumberIn = (typed: string): number | undefined =>
  /^\d+$/.test(typed.trim()) ? Number(typed) : undefined;
