import process from "node:process";
import { afterEach, expect, it, vi } from "vitest";
import { tryProgram } from "./program";

afterEach(() => void vi.restoreAllMocks());

it.each([
  ["--help", /^This is a bug in Kubarium.*\nError: broken invariant\n +at /],
  ["--twin=nowhere.json", /^ENOENT.*$/],
  ["nowhere.yaml", /^no such file or folder: nowhere.yaml$/],
  ["a.yaml --baseline=nowhere.json", /^baseline not found.*$/],
  ["a.yaml --wrong", /^Unknown option.*\n\ntry --help lists all flags.$/],
])("prints a stack only for a bug: %s", async (line, expected) => {
  vi.spyOn(console, "log").mockImplementation(() => {
    throw new Error("broken invariant");
  });
  const printed = vi.spyOn(console, "error").mockReturnValue();
  await tryProgram(line.split(" "), "try");
  const { exitCode } = process;
  process.exitCode = undefined;
  expect(printed).toHaveBeenLastCalledWith(expect.stringMatching(expected));
  expect(exitCode).toBe(2);
});
