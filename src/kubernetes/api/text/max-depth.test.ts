import { expect, it } from "vitest";
import { MAX_DEPTH } from "../../../shared/data/max-depth";
import { readJson } from "../../../shared/data/read-json";
import { inspectJson } from "./json";
import { valuesIn } from "./manifest";
import { readYaml } from "./yaml";

const lists = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);
const maps = (depth: number): string => `${'{"a": '.repeat(depth)}1${"}".repeat(depth)}`;

it.each([lists, maps])("has the same limit for JSON and YAML", (nested) => {
  const taken = (text: string): boolean[] => [
    readYaml(text).ok,
    inspectJson(text).problem === undefined,
    readJson(text) !== undefined,
    valuesIn(text).every(({ ok }) => ok),
  ];
  expect(taken(nested(MAX_DEPTH))).not.toContain(false);
  expect(taken(nested(MAX_DEPTH + 1))).not.toContain(true);
});

it.each([
  ["lists", lists(50_000)],
  ["maps", maps(50_000)],
  ["open brackets", "[\n".repeat(50_000)],
  ["dashes", "- ".repeat(50_000)],
  ["keys", "? ".repeat(50_000)],
  ["colons", "a: ".repeat(50_000)],
  ["indentation", Array.from({ length: 2000 }, (_, i) => `${" ".repeat(i)}a:\n`).join("")],
  ["a later document", `a: 1\n---\n${lists(50_000)}`],
  ["an alias of itself", "&a [*a]"],
])("rejects YAML that nests too deeply by %s", (_how, text) => {
  expect(readYaml(text)).toEqual({ ok: false, error: "yaml: exceeded max depth" });
});

it("ignores brackets in strings and comments", () => {
  const many = "[".repeat(1000);
  expect(readYaml(`a: "${many}" # ${many}\nb: |\n  ${many}\nc: x${many}`).ok).toBe(true);
});
