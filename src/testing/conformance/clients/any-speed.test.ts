/** Data written by real kubectl round-trips unchanged at any simulation speed. */
import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { HAVE_CLIENTS } from "./programs";
import { openClientHarness, type ClientHarness } from "./client-harness";

/** Tolerated difference between the cluster's clock, as a client sees it, and this machine's. */
const CLOCK_MS = 2000;

const STAMPED = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: stamped, annotations: {built: "2026-05-01T09:00:00Z"}}
spec:
  replicas: 1
  selector: {matchLabels: {app: stamped}}
  template:
    metadata:
      labels: {app: stamped}
      annotations: {released: "2026-05-01T10:00:00Z"}
    spec:
      containers:
      - {name: c, image: "nginx:1.28", env: [{name: SINCE, value: "2026-01-01T00:00:00Z"}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: stamped}
data: {when: "2027-01-15T11:00:00Z", creationTimestamp: "2026-01-01T00:00:00Z"}
`;

describe.skipIf(!HAVE_CLIENTS)("timestamps", () => {
  let world: ClientHarness;
  beforeAll(async () => {
    world = await openClientHarness({ workers: 1 });
    writeFileSync(path.join(world.home.folder, "stamped.yaml"), STAMPED);
  });
  afterAll(() => world.close());

  const printed = async (line: string): Promise<string> => {
    const outcome = await world.home.kubectl(line.split(" "));
    expect(outcome).toMatchObject({ code: 0, stderr: "" });
    return outcome.stdout;
  };

  it("are preserved in user data, starting with the first request", async () => {
    expect(await printed("apply -f stamped.yaml")).toBe(
      "deployment.apps/stamped created\nconfigmap/stamped created\n",
    );
    expect(await printed("get configmap stamped -o jsonpath={.data}")).toBe(
      '{"creationTimestamp":"2026-01-01T00:00:00Z","when":"2027-01-15T11:00:00Z"}',
    );
  });

  // Requests within one kubectl run are some tens of milliseconds apart.
  it.each([
    [1, 0.01],
    [20, 0.3],
    [200, 3],
  ])("leave a repeated apply unchanged at speed %i", async (_speed, thinking) => {
    world.time.requestDelaySeconds = thinking;
    expect(await printed("diff -f stamped.yaml")).toBe("");
    expect(await printed("apply -f stamped.yaml")).toBe(
      "deployment.apps/stamped unchanged\nconfigmap/stamped unchanged\n",
    );
    expect(await printed("get deployment stamped -o jsonpath={.metadata.generation}")).toBe("1");
    expect(await printed("rollout history deployment/stamped")).toMatch(/\n1 +<none>\n\n$/);
  });

  it("allow an export to be reapplied after any delay", async () => {
    world.time.requestDelaySeconds = 0;
    // Long enough for the pod to run and the status to settle.
    world.time.advance(60);
    for (const command of ["apply", "replace"]) {
      const exported = await printed("get deployment,configmap stamped -o yaml");
      writeFileSync(path.join(world.home.folder, "exported.yaml"), exported);
      world.time.advance(1200);
      expect(await printed("diff -f exported.yaml")).toBe("");
      expect(await printed(`${command} -f exported.yaml`)).toMatch(
        /^deployment.apps\/stamped \w+\nconfigmap\/stamped/,
      );
    }
  });

  it("allow a paged list to continue after its revision is compacted", async () => {
    const page = async (query: string) =>
      JSON.parse(await printed(`get --raw /api/v1/namespaces?limit=1${query}`)) as {
        metadata: { continue: string };
        items: unknown[];
      };
    const { metadata } = await page("");
    world.time.advance(900);
    const { items } = await page(`&continue=${encodeURIComponent(metadata.continue)}`);
    expect(items).toHaveLength(1);
  });

  it("yield correct ages", async () => {
    world.time.advance(600);
    // kubectl reads the local clock somewhere between these two samples.
    const before = Date.now();
    const made = Date.parse(await printed("get configmap stamped -o jsonpath={.metadata.creationTimestamp}"));
    const [, said = ""] = /(\d+)m\n$/.exec(await printed("get configmap stamped")) ?? [];
    const minutesAt = (time: number): number => Math.floor((time - made) / 60_000);
    expect(Number(said)).toBeGreaterThanOrEqual(minutesAt(before - CLOCK_MS));
    expect(Number(said)).toBeLessThanOrEqual(minutesAt(Date.now() + CLOCK_MS));
  });
});
