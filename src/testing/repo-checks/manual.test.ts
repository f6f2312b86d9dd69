import { expect, it } from "vitest";
import { FILES, textOf } from "./source-files";

/**
 * Counted as by `wc -w`. To make room, cut what the screen says, or move an edge case to its module's README.
 * Never shorten a sentence until it is cryptic.
 */
const MAX_WORDS = 21_000;

it(`limits the README and docs to ${MAX_WORDS} words`, () => {
  const pages = ["README.md", ...FILES.filter((file) => /^docs\/.*\.md$/.test(file))];
  const words = pages.flatMap((page) => textOf(page).match(/\S+/g) ?? []);
  expect(pages).toContain("docs/teaching.md");
  expect(words.length).toBeLessThanOrEqual(MAX_WORDS);
});
