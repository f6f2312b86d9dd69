import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { engines } from "../package.json";
import { isInstalled, supportedNode } from "./bootstrap.mjs";

it.each([
  ["8.17.0", false],
  ["24.11.0", false],
  ["25.9.0", false],
  ["26.0.0", true],
  ["27.1.0", true],
])("Node %s: %s", (version, supported) => {
  expect(supportedNode(version)).toBe(supported);
});

/** True if a version satisfies a range such as `^20.19.0 || >=22.12`. */
function satisfiesRange(version: string, range: string): boolean {
  const numbersOf = (text: string): number[] =>
    text.split(".").map((part) => (part === "x" ? 0 : Number(part)));
  const [major = 0, minor = 0, patch = 0] = numbersOf(version);
  return range.split("||").some((part) => {
    const [, sign, from = ""] = /^(>=|\^|) ?(\d+(?:\.(?:\d+|x))*)$/.exec(part.trim()) ?? [];
    if (sign === undefined) throw new Error(`a new form of range: ${range}`);
    const [a = 0, b = 0, c = 0] = numbersOf(from);
    const isLater = major - a || minor - b || patch - c;
    return isLater >= 0 && (sign === ">=" || major === a);
  });
}

it("every dependency accepts the oldest supported Node version", () => {
  const promised = engines.node.match(/\d+\.\d+\.\d+/g) ?? [];
  expect(promised).toEqual(["26.0.0"]);
  const lock = JSON.parse(readFileSync("package-lock.json", "utf8")) as {
    packages: Record<string, { engines?: { node?: string } }>;
  };
  const tooNew = Object.entries(lock.packages).filter(([path, { engines: own }]) => {
    // WebAssembly fallbacks are only installed on platforms without a native build.
    if (path.includes("wasm")) return false;
    return !promised.every((version) => satisfiesRange(version, own?.node ?? ">=0"));
  });
  expect(tooNew.map(([path]) => path)).toEqual([]);
});

describe("isInstalled", () => {
  const lock = {
    packages: {
      "": {},
      "node_modules/vite": { version: "8.3.8" },
      "node_modules/darwin-binary": { version: "1.0.0", optional: true },
    },
  };

  it("ignores missing binaries of other platforms", () => {
    expect(isInstalled(lock, { packages: { "node_modules/vite": { version: "8.3.8" } } })).toBe(true);
  });

  it.each([
    ["nothing is installed", undefined],
    ["a package is missing", { packages: {} }],
    ["a version differs", { packages: { "node_modules/vite": { version: "8.3.7" } } }],
  ])("requires an install when %s", (_, installed) => {
    expect(isInstalled(lock, installed)).toBe(false);
  });
});
