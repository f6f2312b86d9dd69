import { beforeAll, expect, it } from "vitest";
import { resources } from "../../../../kubernetes/api/registry";
import { checkDifferences } from "../check-differences";
import { SimulatedTarget } from "../simulated-target";
import { nameOf, parseResponses } from "./responses";
import { sendGeneratedRequests } from "./record";
import recordText from "./record.txt?raw";

const recorded = parseResponses(recordText);
let rows: { name: string; real: string; simulated: string }[] = [];

beforeAll(async () => {
  const answers = await sendGeneratedRequests(new SimulatedTarget({ workers: 1 }));
  rows = answers.map((one) => ({
    name: nameOf(one),
    real: recorded.get(nameOf(one)) ?? "",
    simulated: one.answer,
  }));
}, 600_000);

it("has exactly one recorded response per request (npm run real)", () => {
  expect(rows.filter(({ real }) => real === "")).toEqual([]);
  expect(rows.length).toBe(recorded.size);
});

it("covers every stored kind that the recorded version serves", () => {
  const untried = resources.filter(
    ({ apiVersion, kind, virtual, verbs }) =>
      !virtual && verbs.includes("create") && !recorded.has(`${apiVersion} ${kind} create metadata, drop`),
  );
  expect(untried.map(({ kind }) => kind)).toEqual([
    "MutatingAdmissionPolicy",
    "MutatingAdmissionPolicyBinding",
  ]);
});

it("responds to every request with 2xx or 4xx", () => {
  expect(rows.filter(({ simulated }) => !/^[24]/.test(simulated))).toEqual([]);
});

it("differs in code, fields and reasons only as listed in the known differences", () => {
  const found = rows
    // The real server drops the connection on a few requests, so there is nothing to compare.
    .filter(({ real, simulated }) => real !== simulated && real !== "0")
    .map(({ name, real, simulated }) => `${name}: real ${real}, simulated ${simulated}`);
  expect(checkDifferences("requests", found)).toEqual({ unlisted: [], noLongerDiffer: [] });
});

it("accepts or rejects at least 99.5 % of non-DRA requests as the real server does", () => {
  const counted = rows.filter(({ name }) => !name.startsWith("resource.k8s.io/"));
  const agreed = counted.filter(({ real, simulated }) => real.startsWith("2") === simulated.startsWith("2"));
  expect(agreed.length / counted.length).toBeGreaterThanOrEqual(0.995);
});
