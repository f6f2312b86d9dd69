import { expect, it } from "vitest";
import { parseTimespan } from "./timespan";

it.each([
  ["5", 5e6],
  ["1min 30s", 90e6],
  ["1.5h", 5400e6],
  ["2weeks", 1_209_600e6],
  ["1M", 2_629_800e6],
  ["", undefined],
  ["1 mile", undefined],
  ["2026-01-01", undefined],
])("parses %j like systemd-analyze timespan", (text, micros) => {
  expect(parseTimespan(text)).toBe(micros);
});
