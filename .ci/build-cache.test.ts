import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { buildIfChanged } from "./build-cache.mjs";

let root = "";
function write(name: string, text: string): void {
  mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
  writeFileSync(path.join(root, name), text);
}
const remove = (name: string): void => rmSync(path.join(root, name), { recursive: true });

const COPY = 'fs.mkdirSync("dist", { recursive: true }); fs.copyFileSync("src/a/page.ts", "dist/page.js");';
const build = (code = COPY): string =>
  buildIfChanged({
    root,
    name: "page",
    folder: path.join(root, "dist"),
    foreign: "server",
    args: ["-e", code],
    notice: "Building",
  });

beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), "kubarium-build-"));
  write("src/a/page.ts", "one");
  write("src/a/other.ts", "other");
  vi.spyOn(console, "error").mockReturnValue();
  build();
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

it("announces a build, and skips the next one unless an input's content changed", () => {
  write("src/a/page.ts", "one");
  write("docs/page.md", "no input");
  write("dist/server/main.mjs", "another build");
  expect(build()).toBe("current");
  expect(console.error).toHaveBeenCalledExactlyOnceWith("Building");
});

it.each<[string, () => unknown]>([
  ["a source changed", () => write("src/a/page.ts", "two")],
  ["a source was removed", () => remove("src/a/other.ts")],
  ["the configuration changed", () => write("vite.config.ts", "")],
  ["another dependency was installed", () => write("node_modules/.package-lock.json", "{}")],
  ["NODE_ENV changed", () => vi.stubEnv("NODE_ENV", "development")],
  ["another command wrote the output", () => write("dist/page.js", "uno")],
  ["the output was removed", () => remove("dist")],
])("builds once more after %s", (_, change) => {
  change();
  expect([build(), build()]).toEqual(["built", "current"]);
});

it("repeats an interrupted build, even if the sources are restored", () => {
  write("src/a/page.ts", "two");
  expect(build(`${COPY} process.kill(process.pid)`)).toBe("failed");
  write("src/a/page.ts", "one");
  expect(build()).toBe("built");
  expect(readFileSync(path.join(root, "dist/page.js"), "utf8")).toBe("one");
});

it("repeats a build during which a source changed", () => {
  write("src/a/page.ts", "two");
  build(`fs.writeFileSync("src/a/page.ts", "three"); ${COPY}`);
  write("src/a/page.ts", "two");
  expect(build()).toBe("built");
});
