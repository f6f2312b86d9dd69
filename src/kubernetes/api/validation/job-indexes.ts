/** Validation of completion index lists. */

/** Validates a list of indexes below `limit`, with the messages of `validateIndexesFormat`. */
export function indexesProblem(text: string, limit: number): string | undefined {
  let last = -1;
  for (const part of text === "" ? [] : text.split(",")) {
    const ends = part.split("-");
    if (ends.length > 2) {
      const rule =
        "violates the requirement that an index interval can have at most two parts separated by '-'";
      return `the fragment ${JSON.stringify(part)} ${rule}`;
    }
    for (const end of ends) {
      if (!/^\d+$/.test(end)) return `cannot convert string to integer for index: ${JSON.stringify(end)}`;
      if (Number(end) >= limit) return `too large index: ${JSON.stringify(end)}`;
      if (Number(end) <= last) return `non-increasing order, previous: ${last}, current: ${Number(end)}`;
      last = Number(end);
    }
  }
  return undefined;
}
