import { describe, expect, it } from "vitest";
import { spanFor, storyBars } from "./track";

describe("the track", () => {
  it.each([
    [0, 120e6],
    [100e6, 120e6],
    [110e6, 240e6],
    [1000e6, 1920e6],
  ])("for an elapsed time of %i µs, spans %i µs", (elapsed, span) => expect(spanFor(elapsed)).toBe(span));

  it("counts the captions in each bucket", () => {
    expect(storyBars([10, 12, 55, 99, 100, 5], 10, 90, 3)).toEqual([2, 1, 1]);
  });
});
