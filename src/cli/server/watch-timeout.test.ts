import { expect, it } from "vitest";
import { watchTimeoutOf } from "./watch-timeout";

const LONG = "timeoutSeconds=2147483647";

it.each([
  ["/api/v1/pods?watch=true&timeoutSeconds=300&x=1", `/api/v1/pods?watch=true&${LONG}&x=1`, 300],
  ["/api/v1/pods?timeoutSeconds=9999999999&watch=true", `/api/v1/pods?${LONG}&watch=true`, 2_147_483],
])("moves the timeout of %s to the HTTP server", (requested, path, seconds) => {
  expect(watchTimeoutOf(requested)).toEqual({ path, seconds });
});

it.each(["/pods?watch=1", "/pods?watch=1&timeoutSeconds=", "/pods?watch=1&timeoutSeconds=0", "/watch/pods"])(
  "defaults %s to between 30 and 60 minutes",
  (requested) => {
    const { path, seconds } = watchTimeoutOf(requested);
    expect(path).toMatch(new RegExp(`[?&]${LONG}$`));
    expect(seconds).toBeGreaterThanOrEqual(1800);
    expect(seconds).toBeLessThan(3600);
  },
);

it("passes a non-numeric timeout on to the API server", () => {
  const path = "/pods?watch=1&timeoutSeconds=soon";
  expect(watchTimeoutOf(path).path).toBe(path);
});
