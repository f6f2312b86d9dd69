import { describe, expect, it } from "vitest";
import { drainErrorText } from "./draining";

describe("error messages of kubectl drain", () => {
  it.each([
    ["Warning: ignoring DaemonSet-managed Pods: kube-system/agent", undefined],
    ["", undefined],
    [
      `error when evicting pods/"web-1" -n "default" (will retry after 5s): It would violate its budget.`,
      "It would violate its budget. Retrying every 5s.",
    ],
    ["error: unable to drain node", "unable to drain node"],
  ])("converts stderr line %# to its toast text, or to none", (line, expected) =>
    expect(drainErrorText(line)).toBe(expected),
  );
});
