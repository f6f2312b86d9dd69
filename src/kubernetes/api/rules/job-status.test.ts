import { describe, expect, it } from "vitest";
import { type create, draft, statusErrors, template, updateErrors } from "../../../testing/harness/kinds";
import type { ApiObject } from "../types";

const body = { ...template, spec: { ...template.spec, restartPolicy: "Never" } };
const own = { manualSelector: true, selector: { matchLabels: { app: "web" } } };
const job = (spec: object = {}): ApiObject =>
  draft("batch/v1", "Job", { spec: { template: body, ...own, ...spec } });
const on = (...types: string[]): object => ({ conditions: types.map((type) => ({ type, status: "True" })) });
const START = { startTime: "2026-01-01T00:00:00Z" };
const END = { completionTime: "2026-01-01T00:01:00Z" };

const errorsOf = (next: object, before: object = {}, spec: object = {}): string[] =>
  statusErrors(job(spec), next, before);

describe("Job status", () => {
  const done = { ...START, ...END, ...on("SuccessCriteriaMet", "Complete"), succeeded: 1 };
  it("accepts valid terminal conditions", () => {
    expect(errorsOf(done, { ...START, ...on("SuccessCriteriaMet") })).toEqual([]);
    expect(errorsOf({ ...START, ...on("FailureTarget", "Failed") }, START)).toEqual([]);
  });

  it.each<[object, object, ...string[]]>([
    [
      { ...START, ...on("Failed") },
      START,
      "status.conditions: Invalid value: cannot set Failed=True condition without the FailureTarget=true condition",
    ],
    [
      { ...START, ...on("SuccessCriteriaMet", "Complete"), active: 1 },
      START,
      "status.completionTime: Required value: completionTime is required for Complete jobs",
      "status.active: Invalid value: 1: active>0 is invalid for finished job",
    ],
    [
      START,
      done,
      "status.conditions: Invalid value: cannot disable the terminal Complete=True condition",
      "status.succeeded: Invalid value: 0: cannot decrease the succeeded counter",
      "status.conditions: Invalid value: cannot disable the SuccessCriteriaMet=True condition",
    ],
    [{}, START, "status.startTime: Invalid value: null: field is immutable for unsuspended job once set"],
    [{ ready: 2, active: 1 }, {}, "status.ready: Invalid value: 2: cannot set more ready pods than active"],
    [
      { completedIndexes: "0" },
      {},
      'status.completedIndexes: Invalid value: "0": cannot set non-empty completedIndexes when non-indexed',
    ],
  ])("cannot become %j after %j", (next, before, ...errors) =>
    expect(errorsOf(next, before).map((error, i) => error.slice(0, errors[i]?.length))).toEqual(errors),
  );

  it("rejects an index that is both completed and failed", () => {
    const indexed = { completionMode: "Indexed", completions: 3, backoffLimitPerIndex: 1 };
    expect(errorsOf({ completedIndexes: "0,1", failedIndexes: "1" }, {}, indexed)).toEqual([
      'status.failedIndexes: Invalid value: "1": failedIndexes and completedIndexes overlap at index 1',
    ]);
  });
});

it("a suspended Job may change resources and scheduling, but not its image", () => {
  const change =
    (container: object, spec: object = {}) =>
    (stored: ReturnType<typeof create>) => {
      const { template: old } = stored.spec;
      const containers = [{ ...old.spec.containers[0], ...container }];
      return {
        ...stored,
        spec: { ...stored.spec, template: { ...old, spec: { ...old.spec, ...spec, containers } } },
      };
    };
  const more = change({ resources: { requests: { cpu: "2" } } }, { nodeSelector: { a: "b" } });
  expect(updateErrors(job({ suspend: true }), more)).toEqual([]);
  expect(updateErrors(job(), more)[0]).toContain("spec.template: Invalid value");
  expect(updateErrors(job({ suspend: true }), change({ image: "busybox" }))[0]).toContain(
    "spec.template.spec: Invalid",
  );
});
