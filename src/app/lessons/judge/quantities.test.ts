import { expect, it } from "vitest";
import { readCondition } from "../format/condition";
import { ProblemCollector } from "../format/problem";
import { amountOf, highestLimit, lowestRequest } from "./quantities";

it.each([
  ["100m", 0.1],
  ["0.1", 0.1],
  [0.1, 0.1],
  ["0.25Gi", 256 * 1024 * 1024],
  ["64M", 64_000_000],
  ["many", Number.NaN],
  [undefined, Number.NaN],
])("reads %s as %d", (value, amount) => {
  expect(amountOf(value)).toBe(amount);
});

it("finds the lowest request and the highest limit by amount", () => {
  const pods = [
    { resources: [{ cpuRequest: "1", memoryLimit: "1Gi" }] },
    { resources: [{ cpuRequest: "900m", memoryLimit: "900Mi" }] },
  ];
  expect([lowestRequest(pods, "cpuRequest"), highestLimit(pods, "memoryLimit")]).toEqual(["900m", "1Gi"]);
  expect(lowestRequest([...pods, {}], "cpuRequest")).toBe("0");
  expect(highestLimit([...pods, { resources: [{}] }], "memoryLimit")).toBeUndefined();
  expect(lowestRequest([], "cpuRequest")).toBeUndefined();
});

it("rejects a comparison with something that is no quantity", () => {
  const findings = new ProblemCollector();
  for (const value of ["64Mi", "0.5Gi", "2", "64MB"])
    readCondition(`web.memoryLimit <= ${value}`, 1, findings);
  expect(findings.problems).toMatchObject([{ values: { value: "64MB", takes: "quantity" } }]);
});
