import { describe, expect, it } from "vitest";
import { errorText } from "../field-error";
import { findResource } from "../registry";
import type { ApiObject } from "../types";
import { create, pod, withContainer } from "../../../testing/harness/kinds";

describe("pods", () => {
  const definition = findResource("", "v1", "pods")!;
  const bound = { ...create(pod({ nodeName: "w" })), status: { phase: "Running" } };

  it.each<[string, ApiObject, object, number]>([
    ["from the pod spec", bound, {}, 30],
    ["from the delete options", bound, { gracePeriodSeconds: 5 }, 5],
    ["0 when forced", bound, { gracePeriodSeconds: 0 }, 0],
    ["1 s if negative", bound, { gracePeriodSeconds: -1 }, 1],
    ["0 if unscheduled", create(pod({})), {}, 0],
    ["0 if terminal", { ...bound, status: { phase: "Failed" } }, {}, 0],
  ])("grace period: %s", (_what, obj, options, seconds) => {
    expect(definition.gracefulDelete(obj, options)).toBe(seconds);
  });

  it("cannot restart a terminated container with restartPolicy Never", () => {
    const ended = { name: "c", state: { terminated: { exitCode: 0 } } };
    const prev = { ...create(pod({ restartPolicy: "Never" })), status: { containerStatuses: [ended] } };
    const next = { ...prev, status: { containerStatuses: [{ name: "c", state: { running: {} } }] } };
    expect(definition.validateStatusUpdate(next, prev).map(errorText)).toEqual([
      "status.containerStatuses[0].state: Forbidden: may not be transitioned to non-terminated state",
    ]);
  });

  it("start as SchedulingGated if they have scheduling gates", () => {
    expect(create(pod({ schedulingGates: [{ name: "g" }] })).status.conditions[0]).toMatchObject({
      type: "PodScheduled",
      status: "False",
      reason: "SchedulingGated",
    });
  });

  it("warn about duplicate environment variables", () => {
    const twice = withContainer({
      env: [
        { name: "A", value: "1" },
        { name: "A", value: "2" },
      ],
    });
    expect(definition.warnings(create(twice), undefined)).toEqual([
      'spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply',
    ]);
  });
});
