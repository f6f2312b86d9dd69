// @ts-check
/** Splits the vitest files into the quick and the slow tier, and finds those with soak cases. */
import { readdirSync, readFileSync } from "node:fs";

const SLOW_PATHS = readFileSync(new URL("slow-tests.txt", import.meta.url), "utf8")
  .split(/\r?\n/)
  .filter((line) => line !== "" && !line.startsWith("#"));

/** @param {string} file relative to the root */
const tierOf = (file) => (SLOW_PATHS.some((slow) => file.startsWith(slow)) ? "slow" : "quick");

/**
 * Tags are only known once a file is loaded, which is slow, so the text is searched. A lab's suite tags its own cases.
 * @param {string} file
 */
const mentionsSoak = (file) =>
  /soak|describeLab\(/i.test(readFileSync(new URL(`../${file}`, import.meta.url), "utf8"));

/** @param {string} file @param {string} tier */
const isIn = (file, tier) =>
  tier === "soak" ? file.startsWith("src/") && mentionsSoak(file) : tierOf(file) === tier;

/** Lists the files of the tier `changed`. */
export const SELECTED_FILES = "reports/selected.json";

/** @param {string | undefined} tier @returns {string[]} the test files that a tier leaves out; none without a tier */
export function testsOutside(tier) {
  if (tier !== "quick" && tier !== "slow" && tier !== "soak" && tier !== "changed") return [];
  /** @type {string[] | undefined} */
  const selected = tier === "changed" ? JSON.parse(readFileSync(SELECTED_FILES, "utf8")) : undefined;
  return ["src", ".ci", ".config"]
    .flatMap((folder) =>
      readdirSync(new URL(`../${folder}`, import.meta.url), { recursive: true, encoding: "utf8" }).map(
        (name) => `${folder}/${name.replaceAll("\\", "/")}`,
      ),
    )
    .filter((file) => file.endsWith(".test.ts") && !(selected?.includes(file) ?? isIn(file, tier)));
}
