/** Tests the executables as users get them: in a checkout, and packed and installed offline in an empty folder. */
// Covers: cli
// Sweeps: cli
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, type Page } from "@playwright/test";
import { clientPath } from "../.ci/clients.mjs";
import { firstOutput } from "./fixtures/bridge-server";
import { installPackage } from "./fixtures/installed";
import { soakUnless } from "./fixtures/soak";
import { syncOptions } from "./fixtures/time-limit";
import { test } from "./fixtures/unpainted";

const KUBECTL = clientPath("1.36", "kubectl");

// All tests share one installation.
test.describe.configure({ mode: "default" });

let folder: string;
test.beforeAll(() => void (folder = installPackage()));
test.afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs the program to its end. */
const run = (...args: string[]) =>
  spawnSync("npx", ["--offline", "kubarium", ...args], { cwd: folder, ...syncOptions() });

/** A running server: its output, and kubectl for its cluster. */
interface Served {
  readonly said: string;
  readonly kubectl: (...args: string[]) => string;
}

/** Starts a server from a command line, and stops it when `act` finishes. */
async function serving(line: string, act: (served: Served) => Promise<void>): Promise<void> {
  const [command = "", ...args] = line.split(" ");
  const cwd = command === "npm" ? "." : folder;
  const PATH = `${path.join(folder, "bin")}:${process.env["PATH"]}`;
  const env = { ...process.env, PATH, XDG_STATE_HOME: folder };
  // npm spawns subprocesses, so start a process group that can be killed as a whole.
  const server = spawn(command, args, { cwd, env, stdio: ["ignore", "pipe", "inherit"], detached: true });
  const ended = once(server, "close");
  try {
    const said = await firstOutput(server, /kubeconfig[ =]\S+\s/i);
    const KUBECONFIG = /kubeconfig[ =](\S+)/i.exec(said)?.[1] ?? "";
    await act({
      said,
      kubectl(...words) {
        // Without a kubeconfig, kubectl would contact whatever listens on its default address.
        expect(existsSync(KUBECONFIG)).toBe(true);
        return execFileSync(KUBECTL, words, { env: { HOME: folder, KUBECONFIG }, ...syncOptions() });
      },
    });
  } finally {
    if (server.pid !== undefined && server.exitCode === null) process.kill(-server.pid, "SIGTERM");
    await ended;
  }
}

/** Opens the server's page and pauses its cluster. */
async function open(page: Page, { said }: Served): Promise<void> {
  // A class's server first prints the students' address, which also has a key.
  await page.goto(/(?<!The class opens +)http:\S+#key=\S+/.exec(said)?.[0] ?? "");
  await page.evaluate(() => kubarium.ready);
  await page.evaluate(() => kubarium.pause());
}

/** Runs a shell command in a Job. */
async function runJob({ kubectl }: Served, page?: Page): Promise<void> {
  test.skip(!existsSync(KUBECTL), "no kubectl for this machine");
  kubectl("create", "job", "hello", "--image=busybox:1.36", "--", "sh", "-c", "echo hello | grep -o ell");
  await page?.evaluate(() => kubarium.runUntil(kubarium.scene().time + 60e6));
  kubectl("wait", "job/hello", "--for=condition=complete", "--timeout=70s");
  expect(kubectl("logs", "job/hello")).toBe("ell\n");
}

test("installs without dependencies, and reports invalid flags", () => {
  expect(readdirSync(path.join(folder, "node_modules")).filter((name) => !name.startsWith("."))).toEqual([
    "kubarium",
  ]);
  expect(run("--help").stdout).toContain("Usage: kubarium [options]");
  expect(run("--version").stdout).toMatch(/^kubarium \d+\.\d+\.\d+\n$/);
  const { status, stderr } = run("--prot", "80");
  expect([status, stderr]).toEqual([2, expect.stringContaining("--prot")]);
});

test("opens the page, which matches the headless cluster's run and serves kubectl", async ({ page }) => {
  const opened = path.join(folder, "opened");
  mkdirSync(path.join(folder, "bin"));
  writeFileSync(path.join(folder, "bin/xdg-open"), `#!/bin/sh\necho "$1" > ${opened}\n`, { mode: 0o755 });
  await serving("npx --offline kubarium --port 0", async (served) => {
    const url = /http:\S+/.exec(served.said)?.[0] ?? "";
    if (process.platform === "linux") {
      await expect.poll(() => existsSync(opened) && readFileSync(opened, "utf8")).toBe(`${url}\n`);
    }
    const { port } = new URL(url);
    const second = run("--no-open", "--port", port);
    expect([second.status, second.stderr]).toEqual([
      1,
      expect.stringContaining(`Port ${port} is already in use`),
    ]);

    await open(page, served);
    const { time, hash } = await page.evaluate(() => kubarium.history());
    expect(run("cluster", "--workload", "web-graceful", "--hash-at", String(time / 1e6)).stdout).toBe(
      `${hash}\n`,
    );

    await runJob(served, page);
    expect(served.kubectl("get", "nodes", "-o", "name").trim().split("\n")).toHaveLength(6);
  });
});

for (const line of [
  "npm start -- --no-build --port 0",
  "npx --offline kubarium class --no-open --port 0 --host 127.0.0.1",
])
  test(`${line}: a shell runs in a container of the page's cluster`, ({ page }) =>
    serving(line, async (served) => {
      await open(page, served);
      await runJob(served, page);
    }));

for (const line of ["npm run cluster --", "npx --offline kubarium cluster"])
  test(`${line}: a shell runs in a container`, soakUnless(line.startsWith("npx")), () =>
    serving(`${line} --port 0 --speed 1000 --masters 1 --workers 1 --workload none`, runJob),
  );
