import { expect, it } from "vitest";
import { junitOf } from "./junit";
import { markdownOf } from "./markdown";
import type { Report } from "./report";
import { tableOf } from "./text";

const workload = "Deployment/shop/web";
const REPORT: Report = {
  holds: true,
  strict: false,
  assumptions: [
    { kind: "stub", workload, subject: "init", message: "Init succeeds." },
    { kind: "unknown-image", workload, subject: "a", message: "A runs." },
    { kind: "unknown-image", workload: "Pod/shop/b", subject: "b", message: "B runs." },
    { kind: "generated-object", workload, subject: "Secret shop/db", message: "The Secret exists." },
    { kind: "cluster-size", subject: "workers", message: "It has 4 workers." },
  ],
  notTried: [{ what: "web rolled out anew", reason: "<refused>" }],
  futures: [{ what: "without worker-1", holds: true, sentences: [], least: {} }],
  atLeast: 1,
  atLeastOf: {},
  unknownNames: [],
  findings: [],
  madeUp: [],
  untried: [],
  unlabelled: [],
  remarks: [],
  idle: [],
  twinFaults: [],
  unjudged: [],
  down: [],
  isEmpty: false,
  secrets: "none",
  troubles: [],
};

it.each([tableOf, markdownOf])("groups assumptions by workload, and counts unknown images: %#", (format) => {
  const text = format(REPORT);
  expect(text).toMatch(
    /shop\/web: Init succeeds. The Secret exists.*\n.*Cluster: It has 4.*\n.*2 containers/,
  );
  expect(text).toContain("web rolled out anew: <refused>");
  expect(text).toMatch(/^Check passed with 5 assumptions.* Some scenarios were skipped.$/m);
});

it('does not print "Check passed" if no scenario ran', () => {
  expect(tableOf({ ...REPORT, futures: [] })).not.toContain("Check passed");
});

it("reports a scenario that was not tried as skipped, and with --strict as failed", () => {
  expect(junitOf(REPORT)).toMatch(/tests="3" failures="0" skipped="1".*<skipped message="Skipped: &/s);
  const strict = { ...REPORT, strict: true, holds: false };
  expect(junitOf(strict)).toContain('failures="1" skipped="0"');
  expect(tableOf(strict)).toContain("Check failed: --strict");
});
