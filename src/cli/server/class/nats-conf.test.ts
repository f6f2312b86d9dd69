import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

it("has the NATS settings that the manual prints", () => {
  const manual = readFileSync("docs/running-a-class.md", "utf8");
  const [, printed] = /`nats\.conf`[^`]*^```text\n(.*?)^```$/ms.exec(manual) ?? [];
  const withoutHeader = readFileSync("src/cli/server/class/nats.conf", "utf8").replace(/^(?:#.*\n)+\n/, "");
  expect(printed).toBe(withoutHeader);
});
