import { expect, it } from "vitest";
import { createLineBuffer } from "./line-buffer";

it("buffers text into lines, and splits an overlong line", () => {
  const lines: number[] = [];
  const output = createLineBuffer((line) => lines.push(line.length));
  output.write("a\nbc");
  output.write("d\n");
  for (let i = 0; i < 250_000; i++) output.write("x");
  output.flush();
  expect(lines).toEqual([1, 3, 100_000, 100_000, 50_000]);
});
