import { expect, it } from "vitest";
import { matchScore } from "./command-palette";

it.each([
  ["Power off worker-1 power worker-1", "power", 1],
  ["Power off worker-1 power worker-1", "worker-1 off", 0.5],
  ["web-6d4cf56db6-kp9kf worker-2 0f3a", "power", 0],
])("scores row %s for query %s as %d", (row, typed, fit) => expect(matchScore(row, typed)).toBe(fit));
