import { expect, it } from "vitest";
import type { Exchange } from "../../machine/kernel/connection";
import { MINUTE, SECOND } from "../../machine/kernel/time";
import { Proposals } from "./proposals";

/** These tests only need `respond`. */
const exchange = { respond: () => undefined } as unknown as Exchange;

it("reports the last write latency until it is stale", () => {
  const proposals = new Proposals();
  const seq = proposals.open({ exchange, started: 0, deadline: 7 * SECOND, quiet: true });
  expect(proposals.writeTime(SECOND)).toBe(SECOND);
  proposals.settle(seq, { ok: true, value: {} }, 2 * SECOND);
  expect(proposals.writeTime(10 * SECOND)).toBe(2 * SECOND);
  expect(proposals.writeTime(MINUTE)).toBe(0);
});
