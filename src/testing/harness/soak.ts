/** Puts cases that repeat a check on more data in the soak tier. See `docs/contributing.md`. */
import { it, type TestOptions } from "vitest";

/** Options of `it` or `describe` for one of a list of cases, of which CI runs a fixed sample. */
export const soakUnless = (isInSample: boolean): TestOptions => (isInSample ? {} : { tags: ["soak"] });

/** Like `it.each`, for seeds or numbers of runs. CI runs `sample`, and the soak tier `rest`. */
export const itSampled =
  (sample: readonly number[], rest: readonly number[]) =>
  (title: string, test: (value: number) => void | Promise<void>): void => {
    for (const value of [...sample, ...rest])
      // oxlint-disable-next-line vitest/expect-expect, vitest/valid-title -- the caller gives the title and assertions
      it.each([value])(title, soakUnless(sample.includes(value)), test);
  };
