import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { DEFAULT_CONFIG } from "../../cluster/config";
import { syntheticClusterDump } from "../../engine/twin/synthetic-dump";
import { readDump } from "../../engine/twin/reading/read-dump";
import { OneTime } from "../server/bridge/one-time";
import { configOfTwin } from "./config";
import { listCluster } from "../support/list-cluster";
import { filesAt } from "../support/dump-files";
import { parseTwinOptions } from "./program";
import { fromFiles } from "../support/twin-sources";

let dir: string;
const inDir = (...parts: string[]): string => path.join(dir, ...parts);

beforeAll(() => {
  dir = mkdtempSync(path.join(tmpdir(), "kubarium-twin-"));
  const items = syntheticClusterDump({ masters: 1, workers: 2, pods: 4 });
  mkdirSync(inDir("dump/pods"), { recursive: true });
  const write = (file: string, kind: string): void =>
    writeFileSync(inDir("dump", file), JSON.stringify(items.filter((item) => item["kind"] === kind)));
  write("nodes.json", "Node");
  write("pods/shop.json", "Pod");
  writeFileSync(inDir("manifest.yaml"), "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n");
  writeFileSync(inDir("broken.json"), "{");
});
afterAll(() => rmSync(dir, { recursive: true }));

describe("parseTwinOptions", () => {
  it.each([
    ["a.json b", { files: ["a.json", "b"], isRenamed: false, flags: [] }],
    ["--context prod --rename", { context: "prod", files: [], isRenamed: true, flags: [] }],
    ["a --port 0 --no-open", { files: ["a"], isRenamed: false, flags: ["--port=0", "--no-open"] }],
    ["--help", "help"],
  ])("parses %j", (line, value) => {
    expect(parseTwinOptions(line.split(" "))).toEqual({ ok: true, value });
  });

  it.each([["--rename"], ["a --context b"], ["--contxt b"]])("rejects %j", (line) => {
    expect(parseTwinOptions(line.split(" ")).ok).toBe(false);
  });
});

it("reads a dump folder, and explains why other inputs are not a cluster", async () => {
  const twin = await fromFiles([inDir("dump")]);
  expect(twin.machines.map(({ name }) => name)).toEqual(["control-0", "node-0", "node-1"]);
  expect(twin.name).toBe("dump");
  await expect(fromFiles([inDir("manifest.yaml")])).rejects.toThrow("not a cluster dump");
  await expect(fromFiles([inDir("broken.json")])).rejects.toThrow("broken.json, line 1: invalid JSON");
  await expect(fromFiles([inDir("nothing")])).rejects.toThrow("no such file");
});

// Windows lets only administrators create symbolic links.
it.skipIf(process.platform === "win32")(
  "reads the files next to a symlink loop, and reports the loop",
  async () => {
    mkdirSync(inDir("tangled"));
    symlinkSync("loop.json", inDir("tangled/loop.json"));
    symlinkSync(inDir("dump/nodes.json"), inDir("tangled/nodes.json"));
    const { objects, problems } = await readDump(filesAt([inDir("tangled")]));
    expect(objects).toHaveLength(3);
    expect(problems).toEqual([expect.objectContaining({ path: "loop.json" })]);
  },
);

it("builds a headless cluster's configuration from a dump", async () => {
  const config = await configOfTwin(inDir("dump"), { ...DEFAULT_CONFIG, seed: 7 });
  expect(config).toMatchObject({ seed: 7, masters: 1, workers: 2, twin: expect.any(String) });
});

// Windows cannot run a script as a program.
describe.skipIf(process.platform === "win32")("listCluster", () => {
  /** Writes a script that stands in for kubectl. These tests never call a real one. */
  const fakeKubectl = (script: string): string => {
    const file = inDir("kubectl");
    writeFileSync(file, `#!${process.execPath}\n${script}`);
    chmodSync(file, 0o755);
    return file;
  };

  const quiet = (): void => undefined;

  it("passes the context to kubectl, and reports forbidden kinds", async () => {
    const program = fakeKubectl(`console.log(JSON.stringify(process.argv.slice(2)));
      console.error('Error from server (Forbidden): nodes is forbidden: User "a" cannot list');
      process.exitCode = 1;`);
    const listed = await listCluster("prod", program, quiet);
    const { json, forbidden } = listed.ok ? listed.value : { json: "", forbidden: [] };
    expect(JSON.parse(String(json)).slice(0, 3)).toEqual(["--context", "prod", "get"]);
    expect(forbidden).toEqual(["nodes"]);
  });

  const FORBIDDEN = "Error from server (Forbidden): nodes is forbidden: no";
  const TIMEOUT = "Error from server (Timeout): too late (get pods)";

  it.each([
    [TIMEOUT, "process.exitCode = 1", TIMEOUT],
    [`${TIMEOUT}\n${FORBIDDEN}`, "process.exitCode = 1", TIMEOUT],
    [`${FORBIDDEN}\nsomething new`, "process.exitCode = 1", "something new"],
    [`unexpected EOF\n${FORBIDDEN}`, "process.exitCode = 1", "unexpected EOF"],
    ["", "process.exitCode = 3", "exited with 3"],
    [FORBIDDEN, "process.kill(process.pid)", "exited with SIGTERM"],
  ])("rejects a partial listing: %j, %s", async (stderr, end, why) => {
    const program = fakeKubectl(`console.log("{}"); console.error(${JSON.stringify(stderr)}); ${end}`);
    expect(await listCluster("x", program, quiet)).toEqual({
      ok: false,
      error: expect.stringContaining(why),
    });
  });

  it("shows a sign-in prompt while kubectl waits", async () => {
    const signInFile = inDir("signed-in");
    const program = fakeKubectl(`process.stderr.write("Enter the code ABCD: ");
      const wait = (left) => require("node:fs").existsSync(${JSON.stringify(signInFile)})
        ? console.log("{}") : left > 0 && setTimeout(wait, 10, left - 1);
      wait(3000);`);
    let shown = "";
    const listed = await listCluster("x", program, (chunk) =>
      writeFileSync(signInFile, (shown += String(chunk))),
    );
    expect([shown, listed.ok]).toEqual(["Enter the code ABCD: ", true]);
  });

  it("reports kubectl's error, or the dump command if kubectl is missing", async () => {
    const wrong = await listCluster(
      "x",
      fakeKubectl("console.error('error: context \"x\" does not exist')"),
      quiet,
    );
    expect(wrong).toEqual({ ok: false, error: expect.stringContaining('error: context "x" does not exist') });
    const none = await listCluster("x", inDir("no-kubectl"));
    expect(none).toEqual({ ok: false, error: expect.stringContaining("> cluster.json") });
  });
});

it("serves the twin once, and only for the right secret", () => {
  const once = new OneTime("{}");
  const secret = once.secret ?? "";
  expect([once.take("wrong"), once.take(secret), once.take(secret), once.secret]).toEqual([
    undefined,
    "{}",
    undefined,
    undefined,
  ]);
  expect(new OneTime(undefined).secret).toBeUndefined();
});
