import { fc } from "../../testing/harness/property";
import { describe, expect, it } from "vitest";
import { formatTime } from "../../shared/time/time";
import { ClientTime } from "./client-time";

/** One day and half a second after virtual time 0. */
const WALL_MS = Date.parse("2026-01-02T00:00:00.500Z");
const SECOND = 1_000_000;

describe("client time", () => {
  it("shifts timestamps so that the cluster's now matches the wall clock", () => {
    const clock = new ClientTime(() => WALL_MS);
    const offset = clock.offsetAt(60 * SECOND + 999_999);
    expect(clock.toClient("2026-01-01T00:00:10Z", offset)).toBe("2026-01-01T23:59:10Z");
    expect(clock.toClient("2026-01-01T00:01:00.250000Z", offset)).toBe("2026-01-02T00:00:00.250000Z");
    expect(clock.toCluster("2026-01-02T01:00:00+01:00", offset)).toBe("2026-01-01T00:01:00Z");
  });

  it.each([
    "not a time",
    "2026-99-01T00:00:10Z",
    "2026-01-01",
    "9999-12-31T23:59:59Z",
    "0001-01-01T00:00:00Z",
  ])("leaves %s unchanged", (text) => {
    const clock = new ClientTime(() => WALL_MS);
    expect([clock.toClient(text, 60), clock.toCluster(text, 60)]).toEqual([text, text]);
  });

  it("round-trips any timestamp", async () => {
    await fc.assert(
      fc.property(fc.nat(10 ** 9), fc.nat(10 ** 6), (at, now) => {
        const clock = new ClientTime(() => WALL_MS);
        const original = formatTime(at * SECOND);
        const shifted = clock.toClient(original, clock.offsetAt(now * SECOND));
        expect(clock.toCluster(shifted, clock.offsetOfRequest("", now * SECOND))).toBe(original);
      }),
    );
  });

  it("keeps its offset while the clocks drift by less than two seconds", () => {
    let wall = WALL_MS;
    const clock = new ClientTime(() => wall);
    const first = clock.offsetAt(10 * SECOND);
    wall += 1000;
    expect(clock.offsetAt(10 * SECOND)).toBe(first);
    wall += 1000;
    expect(clock.offsetAt(10 * SECOND)).toBe(first + 2);
  });

  it("uses one offset for a client's read and subsequent write, at any speed", () => {
    let wall = WALL_MS;
    const clock = new ClientTime(() => wall);
    const read = clock.offsetOfResponse("me /pods/a", true, 0);
    expect(clock.offsetOfRequest("me /pods/a", 300 * SECOND)).toBe(read);
    expect(clock.offsetOfResponse("me /pods/a", false, 300 * SECOND)).toBe(read);
    expect(clock.offsetOfResponse("you /pods/a", false, 300 * SECOND)).toBe(read - 300);
    wall += 60_000;
    expect(clock.offsetOfResponse("me /pods/a", false, 300 * SECOND)).toBe(read - 240);
  });
});
