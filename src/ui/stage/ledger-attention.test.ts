import { expect, it } from "vitest";
import { needsAttention } from "./ledger-attention";

const dns = { id: "dns", kind: "Deployment", want: 2, believedReady: 2, reallyReady: 2 } as const;
const none = { ...dns, want: 0, believedReady: 0, reallyReady: 0 };

it("opens what is told of, short of pods or scaled to nothing", () => {
  expect(needsAttention(dns, ["web"], true)).toBe(false);
  expect(needsAttention(dns, ["dns"], true)).toBe(true);
  expect(needsAttention({ ...dns, believedReady: 1 }, [], false)).toBe(true);
  expect(needsAttention(none, [], true)).toBe(true);
  expect(needsAttention({ ...none, kind: "Job" }, [], true)).toBe(false);
});

it("does not give away a hidden truth", () => {
  expect(needsAttention({ ...dns, reallyReady: 1 }, [], true)).toBe(true);
  expect(needsAttention({ ...dns, reallyReady: 1 }, [], false)).toBe(false);
});
