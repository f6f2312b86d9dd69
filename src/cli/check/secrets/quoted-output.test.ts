import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { listOf } from "../input/manifests";
import { parseTryOptions } from "../input/options";
import { runCheck } from "../program";

function check(objects: Parameters<typeof listOf>[1], ...flags: string[]): ReturnType<typeof runCheck> {
  const folder = mkdtempSync(path.join(tmpdir(), "output-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { place, text } = listOf(path.join(folder, "all.json"), objects);
  writeFileSync(place, text);
  const options = parseTryOptions([place, ...flags]);
  if (!options.ok || options.value === "help") throw new Error("wrong flags");
  return runCheck(options.value, 0, () => undefined);
}

it("omits a log line that may hold an encoded secret from the whole report", async () => {
  const line = "case $PASSWORD in tr0*) echo $PASSWORD | tr a-z A-Z; exit 1;; esac; sleep infinity";
  const main = {
    name: "main",
    image: "busybox:1.36",
    command: ["sh", "-c", line],
    envFrom: [{ secretRef: { name: "db" } }],
  };
  const report = await check([
    { apiVersion: "v1", kind: "Secret", metadata: { name: "db" }, stringData: { PASSWORD: "tr0ub4dor-xyz" } },
    { apiVersion: "v1", kind: "Pod", metadata: { name: "app" }, spec: { containers: [main] } },
  ]);
  expect(report.secrets).toBe("real");
  expect(report.troubles[0]?.reasons.join(" ")).toContain("may contain secrets");
  expect(JSON.stringify(report)).not.toMatch(/tr0ub4dor/i);
}, 120_000);

it("uses the real values if a Secret holds a delay that matters only after the start", async () => {
  const main = {
    name: "main",
    image: "nginx:1.28",
    envFrom: [{ secretRef: { name: "web" } }],
    lifecycle: { preStop: { exec: { command: ["sh", "-c", 'sleep "$DRAIN"'] } } },
  };
  const labels = { app: "web" };
  const template = {
    metadata: { labels },
    spec: { terminationGracePeriodSeconds: 3600, containers: [main] },
  };
  const spec = { replicas: 2, selector: { matchLabels: labels }, template };
  const objects = [
    { apiVersion: "v1", kind: "Secret", metadata: { name: "web" }, stringData: { DRAIN: "5" } },
    { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "web" }, spec },
  ];
  const report = await check(objects, "--drain", "worker-1", "--workers", "2");
  expect(JSON.stringify(report.futures)).not.toContain("slow to terminate");
  expect(report.secrets).toBe("real");
}, 120_000);
