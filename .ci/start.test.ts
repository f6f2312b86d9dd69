/** The ways in, by the lines that people type. */
import { execSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { npmScripts } from "../bin/commands.mjs";
import manifest from "../package.json";

const folder = mkdtempSync(path.join(tmpdir(), "kubarium-start-"));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string): void {
  mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
  writeFileSync(path.join(folder, name), text);
}

/** As in a user's shell, where no npm has left its settings. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(?:npm|git)_/i.test(name))),
  npm_config_offline: "true",
  npm_config_cache: path.join(folder, "cache"),
  npm_config_prefix: path.join(folder, "global"),
  // The default of npm 12.
  npm_config_allow_git: "none",
};
const sh = (line: string): string => execSync(line, { cwd: folder, env, encoding: "utf8", stdio: "pipe" });

it("reads a pipe to its end, and reads and writes files where the user stands", () => {
  const pod =
    "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: nginx}]}}";
  write("one.yaml", "{masters: 1, workers: 1}");
  write("long.yaml", `${"#".repeat(99)}\n`.repeat(2000));
  // More than a pipe holds: so the writer pauses when the reader has begun.
  const writer = `(cat long.yaml; sleep 0.3; echo '${pod}')`;
  const line = `${writer} | ${npmScripts(".", folder)("try")} - --config one.yaml --lose each --json --junit j.xml`;
  const { stdout, stderr } = spawnSync(line, { cwd: folder, env, shell: true, encoding: "utf8" });
  expect(stdout, stderr).not.toBe("");
  expect(JSON.parse(stdout)).toMatchObject({ isEmpty: false, troubles: [] });
  expect(readdirSync(folder)).toContain("j.xml");
});

it("names the checkout only for those who stand outside", () => {
  expect(npmScripts("/a b/", "/a b/k8s")("try")).toBe("npm run -s try --");
  expect(npmScripts("/a b/", "/a bc")("twin")).toBe('npm --prefix "/a b" run -s twin --');
});

it("installs what a script lacks before it runs", () => {
  const names = Object.keys(manifest.scripts);
  // `npm test` sees to that by itself.
  expect(names.filter((name) => !name.startsWith("pre") && !names.includes(`pre${name}`))).toEqual(["test"]);
});

describe("from a git address", () => {
  const address = `git+file://${folder}/repository`;
  const linesIn = (file: string): readonly string[] =>
    [...readFileSync(file, "utf8").matchAll(/(np[mx] [^`\n]*)git\+https:/g)].map(
      ([, words]) => words + address,
    );

  // Our package and its scripts. In place of Vite and the sources is a program that prints how it is called.
  beforeAll(() => {
    for (const name of ["bin", ".gitignore", ".ci/prepare.mjs", ".ci/bootstrap.mjs"])
      cpSync(name, path.join(folder, "repository", name), { recursive: true });
    write("vite/package.json", '{"name": "vite", "version": "1.0.0"}');
    write("vite/bin/vite.js", 'require("node:fs").mkdirSync("dist/server", { recursive: true });');
    const program = "export const kubarium = (args, { command }) => console.log(command, ...args);";
    write(
      "repository/.ci/bundle.mjs",
      `(await import("node:fs")).writeFileSync("dist/server/main.mjs", "${program}");`,
    );
    write(
      "repository/package.json",
      JSON.stringify({ ...manifest, devDependencies: { vite: "file:vite.tar" } }),
    );
    mkdirSync(path.join(folder, "global/lib"), { recursive: true });
    sh(
      "tar cf repository/vite.tar vite && cd repository && npm install --package-lock-only --ignore-scripts",
    );
    sh(
      "cd repository && git init && git add . && git -c user.name=a -c user.email=a@example.org commit -m a",
    );
  });

  it("runs by the lines of the README", () => {
    const said = `npx --allow-git=root ${address} try\n`;
    expect(linesIn("README.md").map((line) => sh(`${line} try`))).toEqual([said, said]);
  });

  it("is installed by the line of the manual", () => {
    for (const line of linesIn("docs/installing.md")) sh(line);
    expect(sh("global/bin/kubarium try")).toBe("kubarium try\n");
  });
});

it("nowhere tells people to have npx fetch our name, which in the registry is not ours", () => {
  const texts = readdirSync("src", { recursive: true, encoding: "utf8" }).filter((name) =>
    /\.(?:md|tsx?)$/.test(name),
  );
  const files = [
    "README.md",
    ...readdirSync("docs")
      .filter((name) => name.endsWith(".md"))
      .map((name) => `docs/${name}`),
    "bin/kubarium.mjs",
    ...texts.map((name) => `src/${name}`),
  ];
  expect(files.filter((file) => /npx\s+(?:-\S+\s+)*kubarium/.test(readFileSync(file, "utf8")))).toEqual([]);
});
