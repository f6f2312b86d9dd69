import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { answerOf, RECORD_PATH, simulatedHelm, type Answer } from "./simulate";

it("generated charts get the recorded answers of the real Helm", () => {
  const recorded = JSON.parse(readFileSync(RECORD_PATH, "utf8")) as Readonly<Record<string, Answer>>;
  const simulate = simulatedHelm();
  const answers = Object.keys(recorded).map((seed) => [seed, answerOf(simulate(Number(seed)))]);
  expect(Object.fromEntries(answers)).toEqual(recorded);
});
