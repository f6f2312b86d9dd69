import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { outputOf, RECORD_PATH, simulatedHelm, type Output } from "./simulate";

it("generated charts get the recorded outputs of the real Helm", () => {
  const recorded = JSON.parse(readFileSync(RECORD_PATH, "utf8")) as Readonly<Record<string, Output>>;
  const simulate = simulatedHelm();
  const outputs = Object.keys(recorded).map((seed) => [seed, outputOf(simulate(Number(seed)))]);
  expect(Object.fromEntries(outputs)).toEqual(recorded);
});
