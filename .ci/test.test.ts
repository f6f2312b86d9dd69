import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { afterEach, beforeEach, expect, it } from "vitest";
import { CHECKS, testsIn } from "./steps.mjs";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "kubarium-test-"));
  const filter = (file: string): boolean => !file.endsWith(".ts");
  cpSync(import.meta.dirname, path.join(folder, ".ci"), { recursive: true, filter });
});
afterEach(() => rmSync(folder, { recursive: true }));

const run = (...words: string[]) =>
  spawnSync(process.execPath, [".ci/test.mjs", ...words], { cwd: folder, encoding: "utf8" });

it("lists the steps without installed dependencies", () => {
  const { status, stdout, stderr } = run("help");
  expect([status, stderr]).toEqual([0, ""]);
  for (const { name, about } of CHECKS) expect(stdout).toMatch(new RegExp(`^ +${name} +${about}$`, "m"));
  expect(run("nosuch")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("No such step: nosuch"),
  });
});

it("runs steps concurrently, groups their output, and continues after a failure", () => {
  const step = (name: string, code: string, after: readonly string[] = []) => ({
    ...{ name, about: "", after, command: process.execPath },
    args: ["-e", `console.log("${name} 1"); process.on("exit", () => console.log("${name} 2")); ${code}`],
  });
  // The first step waits for the third, which proves that they run concurrently.
  const waits = 'const look = setInterval(() => fs.existsSync("done") && clearInterval(look), 20)';
  const steps = [
    step("first", waits),
    step("second", "process.exitCode = 3"),
    step("third", 'fs.writeFileSync("done", "")', ["second"]),
  ];
  const text = `export const NEEDS = {}, testsIn = null;\nexport const CHECKS = ${JSON.stringify(steps)};`;
  writeFileSync(path.join(folder, ".ci/steps.mjs"), text);
  writeFileSync(path.join(folder, ".ci/bootstrap.mjs"), "");
  const { status, stdout } = run();
  for (const { name } of steps) expect(stdout).toContain(`\n${name} 1\n${name} 2\n== ${name}: `);
  expect(stdout.indexOf("second: FAILED")).toBeLessThan(stdout.indexOf("third begins"));
  expect(stdout).toMatch(
    /Steps:\n.*first\n.*second\n.*third\n\nfailed: second\n2 passed, 1 failed, 0 skipped\n$/,
  );
  expect(status).toBe(1);
});

it("runs the tests of folders, and fetches clients only for those that need them", () => {
  for (const name of ["src/a/b", "src/c", "node_modules/.bin"])
    mkdirSync(path.join(folder, name), { recursive: true });
  writeFileSync(path.join(folder, "node_modules/.bin/vitest"), '#!/bin/sh\necho got "$@"', { mode: 0o755 });
  writeFileSync(path.join(folder, ".ci/bootstrap.mjs"), "");
  expect(run("a/b", "src/c/").stdout).toMatch(/^got run .* src\/a\/b\/ src\/c\/$[^]*^1 passed, 0 failed/m);
  expect(run("a/c").status).toBe(2);
  expect(testsIn(["src/conformance/"]).needs).toContain("clients");
});

it("lists each step after its dependencies", () => {
  const names = CHECKS.map(({ name }) => name);
  for (const [at, { after = [] }] of CHECKS.entries())
    expect(names.slice(0, at)).toEqual(expect.arrayContaining(after));
});
