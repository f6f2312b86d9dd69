import { expect, it } from "vitest";
import { needsAttention } from "./ledger-attention";

const dns = { id: "dns", kind: "Deployment", want: 2, believedReady: 2, reallyReady: 2 } as const;
const none = { ...dns, want: 0, believedReady: 0, reallyReady: 0 };

it("expands workloads that are narrated, without a ready pod or scaled to zero", () => {
  expect(needsAttention(dns, ["web"], true)).toBe(false);
  expect(needsAttention(dns, ["dns"], true)).toBe(true);
  expect(needsAttention({ ...dns, believedReady: 1 }, [], false)).toBe(false);
  expect(needsAttention({ ...dns, believedReady: 0 }, [], false)).toBe(true);
  expect(needsAttention(none, [], true)).toBe(true);
  expect(needsAttention({ ...none, kind: "Job" }, [], true)).toBe(false);
});

it("ignores the actual state while it is hidden", () => {
  expect(needsAttention({ ...dns, reallyReady: 0 }, [], true)).toBe(true);
  expect(needsAttention({ ...dns, reallyReady: 0 }, [], false)).toBe(false);
});
