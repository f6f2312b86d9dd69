import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { filesIn, isMain } from "./files.mjs";

const folder = mkdtempSync(path.join(tmpdir(), "kubarium-files-"));
afterAll(() => rmSync(folder, { recursive: true }));

it("lists files with forward slashes, without the Finder's", () => {
  mkdirSync(path.join(folder, "list/a"), { recursive: true });
  for (const name of ["b", "a/c", "a/.DS_Store"]) writeFileSync(path.join(folder, "list", name), "");
  expect(filesIn(path.join(folder, "list"))).toEqual(["a/c", "b"]);
});

it("recognizes the main module, also through a link to its folder", ({ skip }) => {
  expect(isMain(import.meta.url)).toBe(false);
  const [real, link] = [path.join(folder, "real"), path.join(folder, "link")];
  mkdirSync(real);
  copyFileSync(".ci/files.mjs", path.join(real, "files.mjs"));
  const code = 'import { isMain } from "./files.mjs"; console.log(String(isMain(import.meta.url)));';
  writeFileSync(path.join(real, "main.mjs"), code);
  const outputIn = (parent: string): string =>
    execFileSync(process.execPath, [path.join(parent, "main.mjs")], { encoding: "utf8" });
  expect(outputIn(real)).toBe("true\n");
  try {
    symlinkSync(real, link, "junction");
  } catch {
    skip("the file system has no links");
  }
  expect(outputIn(link)).toBe("true\n");
});
