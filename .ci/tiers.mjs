// @ts-check
/** Splits the vitest files into the quick and the slow tier. */
import { readdirSync, readFileSync } from "node:fs";

const SLOW_PATHS = readFileSync(new URL("slow-tests.txt", import.meta.url), "utf8")
  .split(/\r?\n/)
  .filter((line) => line !== "" && !line.startsWith("#"));

/** @param {string} file relative to the root */
const tierOf = (file) => (SLOW_PATHS.some((slow) => file.startsWith(slow)) ? "slow" : "quick");

/** @param {string | undefined} tier @returns {string[]} the test files of the other tier; none without a tier */
export function testsOutside(tier) {
  if (tier !== "quick" && tier !== "slow") return [];
  return ["src", ".ci", ".config"]
    .flatMap((folder) =>
      readdirSync(new URL(`../${folder}`, import.meta.url), { recursive: true, encoding: "utf8" }).map(
        (name) => `${folder}/${name.replaceAll("\\", "/")}`,
      ),
    )
    .filter((file) => file.endsWith(".test.ts") && tierOf(file) !== tier);
}
