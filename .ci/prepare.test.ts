import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it } from "vitest";
import { isForPackage } from "./prepare.mjs";

it.each([
  ["npm ci", "ci", "/checkout", false],
  ["npm install", "install", "/checkout", false],
  ["npm pack", "pack", "/checkout", true],
  ["an install from a git address", "install", "/project", true],
  ["npx with a git address", "exec", "/project", true],
])("%s", (_, command, project, builds) => {
  const env = { npm_command: command, npm_config_local_prefix: project };
  expect(isForPackage(env, "/checkout")).toBe(builds);
});

it("`kubarium` builds once in a checkout, and keeps build output off stdout", () => {
  const checkout = mkdtempSync(path.join(tmpdir(), "kubarium-bin-"));
  const folder = (name: string): string => path.join(checkout, name);
  try {
    cpSync("bin", folder("bin"), { recursive: true });
    mkdirSync(folder(".ci"));
    writeFileSync(folder("package.json"), '{ "type": "module" }');
    writeFileSync(folder(".ci/bootstrap.mjs"), 'console.log("installs");');
    const program = "export const kubarium = (args) => console.log(args.join(' '));";
    const build = `import { mkdirSync, writeFileSync } from "node:fs";
      console.log("builds", process.argv[2]);
      mkdirSync("dist/server", { recursive: true });
      writeFileSync("dist/server/main.mjs", ${JSON.stringify(program)});`;
    writeFileSync(folder(".ci/prepare.mjs"), build);
    const run = () =>
      spawnSync(process.execPath, [folder("bin/kubarium.mjs"), "try", "k8s/"], {
        cwd: tmpdir(),
        encoding: "utf8",
      });
    const first = run();
    expect(first.stdout).toBe("try k8s/\n");
    expect(first.stderr).toMatch(/installs\nbuilds --always\n$/);
    expect(run()).toMatchObject({ stdout: "try k8s/\n", stderr: "", status: 0 });
  } finally {
    rmSync(checkout, { recursive: true });
  }
});

it("suggests reinstalling when it cannot build", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "kubarium-bin-"));
  try {
    cpSync("bin", path.join(folder, "bin"), { recursive: true });
    const { status, stderr } = spawnSync(process.execPath, [path.join(folder, "bin/kubarium.mjs")], {
      encoding: "utf8",
    });
    expect(status).toBe(1);
    expect(stderr).toMatch(/^This installation of Kubarium is incomplete.*Reinstall it/);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
