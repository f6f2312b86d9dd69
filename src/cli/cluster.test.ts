import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { controllerManifests } from "../shared/kubernetes/controller-manifests";

const PROGRAM = "src/cli/cluster.ts";
/** `npm run cluster` bundles the program and runs it. For most tests it is bundled once. */
const AS_NPM = [".ci/run-ts.mjs", PROGRAM];
const CACHE = "node_modules/.cache";
let folder = "";
let bundled: string[] = [];
beforeAll(() => {
  mkdirSync(CACHE, { recursive: true });
  folder = mkdtempSync(path.join(CACHE, "cluster-test-"));
  execFileSync(process.execPath, [".ci/bundle.mjs", PROGRAM, folder]);
  bundled = [path.join(folder, "main.mjs")];
});
afterAll(() => rmSync(folder, { recursive: true }));

const running = new Set<ChildProcess>();
afterEach(async () => {
  const left = [...running].filter((child) => child.exitCode === null);
  running.clear();
  await Promise.all(left.map((child) => new Promise((done) => child.once("close", done).kill("SIGTERM"))));
});

function start(program: readonly string[], ...args: string[]) {
  const child = spawn(process.execPath, [...program, ...args], { stdio: ["ignore", "pipe", "pipe"] });
  running.add(child);
  const output = { out: "", err: "" };
  child.stdout.on("data", (chunk) => (output.out += String(chunk)));
  child.stderr.on("data", (chunk) => (output.err += String(chunk)));
  const ended = new Promise<number | null>((resolve) => child.once("close", resolve));
  return { child, output, ended };
}

describe("npm run cluster", () => {
  it("prints usage and reports invalid flags", async () => {
    const [help, wrong] = [start(bundled, "--help"), start(bundled, "--masters", "2")];
    expect(await help.ended).toBe(0);
    expect(help.output.out).toContain("Usage: npm run cluster");
    expect(await wrong.ended).toBe(2);
    expect(wrong.output.out).toBe("");
    expect(wrong.output.err).toContain("masters must be 1, 3, 5 or 7, not 2");
  });

  it.each([
    ["SIGINT", () => AS_NPM],
    ["SIGTERM", () => bundled],
  ] as const)(
    "prints its URL and kubeconfig path when ready, and cleans up on %s",
    async (signal, program) => {
      const { child, output, ended } = start(program(), "--masters", "1", "--workers", "1", "--port", "0");
      await expect.poll(() => output.out).toMatch(/kubeconfig .*\n/);
      const url = /^ready (http:\/\/127\.0\.0\.1:\d+)$/m.exec(output.out)?.[1] ?? "";
      const file = /^kubeconfig (.+)$/m.exec(output.out)?.[1] ?? "";
      expect((await fetch(`${url}/version`)).status).toBe(401);
      expect(existsSync(file)).toBe(true);
      child.kill(signal);
      expect(await ended).toBe(0);
      expect(existsSync(file)).toBe(false);
    },
  );

  it("terminates a hanging controller, reports its pod and cleans up", async () => {
    const { output, ended } = start(bundled, "--masters=1", "--workers=1", "--port=0", "--speed=20");
    await expect.poll(() => output.out).toMatch(/kubeconfig .*\n/);
    const file = /^kubeconfig (.+)$/m.exec(output.out)?.[1] ?? "";
    const url = /server: (http:.+)/.exec(readFileSync(file, "utf8"))?.[1] ?? "";
    const source = "const all = []; for (let i = 0; ; i++) if (!all.includes(i)) all.push(i);";
    for (const object of controllerManifests(source)) {
      const group = object.apiVersion === "v1" ? "api/v1" : `apis/${object.apiVersion}`;
      const scope = object.metadata.namespace === undefined ? "" : "/namespaces/default";
      await fetch(`${url}/${group}${scope}/${object.kind.toLowerCase()}s`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify(object),
      });
    }
    expect(await ended).toBe(1);
    expect(output.err).toMatch(/^the controller in pod default\/my-controller-.*10 s.*\n$/);
    expect(existsSync(file)).toBe(false);
  });

  it.each(["nowhere.json", "package.json"])("reports in one line that %s is not a dump", async (file) => {
    const { output, ended } = start(bundled, "--twin", file);
    expect(await ended).toBe(1);
    expect(output.err).toMatch(/^.+\n$/);
  });

  it("reports a port that is in use", async () => {
    const first = start(bundled, "--masters", "1", "--workers", "0", "--workload", "none", "--port", "0");
    await expect.poll(() => first.output.out).toContain("ready");
    const port = /:(\d+)$/m.exec(first.output.out)?.[1] ?? "";
    const second = start(bundled, "--port", port);
    expect(await second.ended).toBe(1);
    expect(second.output.err).toContain(`Port ${port} is already in use`);
  });
});
