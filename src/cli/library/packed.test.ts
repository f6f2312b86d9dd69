/** Tests the library as installed from the packed file. Only reads dist/, which must be built. */
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { afterAll, beforeAll, expect, test } from "vitest";
import { solutionCode } from "../../engine/controller-tests/exercise-code";
import { controllerManifests } from "../../shared/kubernetes/controller-manifests";

const project = fs.mkdtempSync(path.join(tmpdir(), "kubarium-library-"));
const manual = fs.readFileSync("docs/library.md", "utf8");
const blocks = (language: string): string[] =>
  manual
    .split("```")
    .filter((part) => part.startsWith(`${language}\n`))
    .map((part) => part.slice(language.length));
const examples = blocks("js").map((code, i) => ({ file: `example-${i + 1}.mjs`, code }));
const HANG = 'const text = "a".repeat(2e6); for (;;) text.indexOf("a".repeat(1e3) + "b");';
const write = (file: string, text: string): void => fs.writeFileSync(path.join(project, file), text);

function run(program: string, ...args: string[]): string {
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd: project,
    encoding: "utf8",
    timeout: 200_000,
  });
  if (status !== 0) throw new Error(`${program} exited with ${status}:\n${stdout}${stderr}`);
  return stdout.trim();
}

beforeAll(() => {
  if (!fs.existsSync("dist/server/library.mjs"))
    throw new Error("build first: node .ci/prepare.mjs --always");
  // npm 10 runs `prepare` despite --ignore-scripts, so pack a copy without scripts.
  const manifest: { files: string[] } = JSON.parse(fs.readFileSync("package.json", "utf8"));
  for (const name of manifest.files) fs.cpSync(name, path.join(project, "source", name), { recursive: true });
  write("source/package.json", JSON.stringify({ ...manifest, scripts: {} }));
  write("package.json", "{}");
  run("npm", "install", "--offline", "--silent", `./${run("npm", "pack", "--silent", "./source")}`);
  write("shop.yaml", blocks("yaml").join("---"));
  write("site.js", solutionCode("site", "en"));
  write(".kubarium.yaml", "invalid: [");
  for (const { file, code } of examples) write(file, code);
});
afterAll(() => fs.rmSync(project, { recursive: true }));

test.each(examples)(
  "$file prints the results in its comments, writes no file and exits",
  ({ file, code }) => {
    const before = fs.readdirSync(project);
    const expected = [...code.matchAll(/\/\/ => (.*)/g)].map(([, line]) => line);
    expect(run(process.execPath, file).split("\n")).toEqual(expected);
    expect(fs.readdirSync(project)).toEqual(before);
  },
);

test("the declarations equal the checked-in report, and type-check the examples without other packages", () => {
  const shipped = path.join(project, "node_modules/kubarium/dist/server/library.d.mts");
  expect(fs.readFileSync(shipped, "utf8")).toBe(fs.readFileSync("src/cli/library/api.ts", "utf8"));
  const compilerOptions = { strict: true, checkJs: true, noEmit: true, module: "nodenext", types: [] };
  write(
    "dispose.mts",
    'import { createCluster } from "kubarium"; await using server = await (await createCluster()).serve();',
  );
  const files = ["dispose.mts", ...examples.map(({ file }) => file)];
  write("tsconfig.json", JSON.stringify({ compilerOptions, files }));
  expect(run(path.resolve("node_modules/.bin/tsc"))).toBe("");
});

test("importing and checking leave the process unchanged", () => {
  const script = `
    import assert from "node:assert/strict";
    const state = () => [
      Request, Response, fetch, Object.getOwnPropertyNames(globalThis), Error.stackTraceLimit,
      process.eventNames(), process.exitCode, process.cwd(), JSON.stringify(process.env) === env,
    ];
    const env = JSON.stringify(process.env);
    const before = state();
    const { checkManifests } = await import("kubarium");
    await checkManifests(["shop.yaml"], { restart: ["each"], atLeast: 2 });
    assert.deepEqual(state(), before);`;
  expect(run(process.execPath, "--input-type=module", "--eval", script)).toBe("");
});

test("testController terminates a blocked thread, tests the next file, and rejects invalid arguments", () => {
  write("hangs.js", HANG);
  write("broken.js", "\n)");
  const script = `
    import assert from "node:assert/strict";
    import { testController } from "kubarium";
    await assert.rejects(testController("site.js", { exercise: "site" }), /paths must be an array/);
    await assert.rejects(testController(["site.js"], { exercise: "shop" }), /unknown exercise/);
    const { results } = await testController(["hangs.js", "broken.js"], { exercise: "site", timeout: 15 });
    for (const { tests } of results) console.log(tests[0].message);`;
  expect(run(process.execPath, "--input-type=module", "--eval", script)).toMatch(
    /more than 15 s.*\n.*line 2/i,
  );
});

test("kubarium try ends a hanging controller with exit code 2, and names its pod", () => {
  const folder = fs.mkdtempSync(path.join(project, "try-"));
  const input = JSON.stringify({ apiVersion: "v1", kind: "List", items: controllerManifests(HANG) });
  const program = path.join(project, "node_modules/kubarium/bin/kubarium.mjs");
  const { status, stderr } = spawnSync(process.execPath, [program, "try", "-"], {
    cwd: folder,
    input,
    encoding: "utf8",
    timeout: 200_000,
  });
  expect([status, stderr]).toEqual([2, expect.stringMatching(/^the controller in pod default\/.*10 s.*\n$/)]);
});

test("kubarium test-lab tests a built-in lab's solution and starter files in threads", () => {
  const program = path.join(project, "node_modules/kubarium/bin/kubarium.mjs");
  const output = run(process.execPath, program, "test-lab", "--lab=architecture", "--task=deploy", "--json");
  const tasks = [{ id: "deploy", passed: true, message: "" }];
  expect(JSON.parse(output)).toEqual({ results: [{ file: "architecture", tasks }] });
});

test("testLab rejects invalid arguments, and fails a missing submission", () => {
  const script = `
    import assert from "node:assert/strict";
    import { testLab } from "kubarium";
    await assert.rejects(testLab("shop.yaml", { lab: "architecture" }), /paths must be an array/);
    await assert.rejects(testLab(["shop.yaml"], {}), /lab must be/);
    await assert.rejects(testLab(["shop.yaml"], { lab: "shop" }), /unknown lab/);
    const { results } = await testLab(["missing.yaml"], { lab: "architecture" });
    console.log(results[0].tasks[0].message);`;
  expect(run(process.execPath, "--input-type=module", "--eval", script)).toMatch(/no such file/);
});
