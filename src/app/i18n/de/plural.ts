/** Formats a count with its noun: "1 Pod", "2 Pods". */
export const plural = (count: number, one: string, many: string): string =>
  `${count} ${count === 1 ? one : many}`;
