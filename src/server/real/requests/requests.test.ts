import { beforeAll, expect, it } from "vitest";
import { resources } from "../../../sim/api/registry";
import { checkDifferences } from "../check-differences";
import { SimulatedTarget } from "../simulated-target";
import { nameOf, readAnswers } from "./answers";
import { playRequests } from "./record";
import recordText from "./record.txt?raw";

const recorded = readAnswers(recordText);
let rows: { name: string; real: string; simulated: string }[] = [];

beforeAll(async () => {
  const answers = await playRequests(new SimulatedTarget({ workers: 1 }));
  rows = answers.map((one) => ({
    name: nameOf(one),
    real: recorded.get(nameOf(one)) ?? "",
    simulated: one.answer,
  }));
}, 600_000);

it("has a recorded answer for each request, and no other (npm run real)", () => {
  expect(rows.filter(({ real }) => real === "")).toEqual([]);
  expect(rows.length).toBe(recorded.size);
});

it("tries each kind that is stored, but those that the recorded version does not serve", () => {
  const untried = resources.filter(
    ({ apiVersion, kind, virtual, verbs }) =>
      !virtual && verbs.includes("create") && !recorded.has(`${apiVersion} ${kind} create metadata, drop`),
  );
  expect(untried.map(({ kind }) => kind)).toEqual([
    "MutatingAdmissionPolicy",
    "MutatingAdmissionPolicyBinding",
  ]);
});

it("answers each request, and none with an error of its own", () => {
  expect(rows.filter(({ simulated }) => !/^[24]/.test(simulated))).toEqual([]);
});

it("differs in code, fields and reasons only where the list says so", () => {
  const found = rows
    // The real server hangs up on a few, which leaves nothing to compare.
    .filter(({ real, simulated }) => real !== simulated && real !== "0")
    .map(({ name, real, simulated }) => `${name}: real ${real}, simulated ${simulated}`);
  expect(checkDifferences("requests", found)).toEqual({ unlisted: [], noLongerDiffer: [] });
});

it("gives the real verdict to 99.5 % of the requests that are not about devices", () => {
  const counted = rows.filter(({ name }) => !name.startsWith("resource.k8s.io/"));
  const agreed = counted.filter(({ real, simulated }) => real.startsWith("2") === simulated.startsWith("2"));
  expect(agreed.length / counted.length).toBeGreaterThanOrEqual(0.995);
});
