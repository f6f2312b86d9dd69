// @ts-check
/** Cuts the soak tier into shards. `KUBARIUM_SHARD` limits a run's soak cases to one of them. */
import { execFileSync } from "node:child_process";
import process from "node:process";
import { crc32 } from "node:zlib";

/** A shard takes about ten minutes on two cores. `.github/workflows/soak.yml` lists them. */
export const SHARDS = 15;

export class ShardError extends Error {}

/** @returns {number | undefined} the shard that the environment names, from 1 */
export function namedShard() {
  const text = process.env["KUBARIUM_SHARD"];
  if (!text) return undefined;
  if (!/^[1-9]\d*$/.test(text) || Number(text) > SHARDS)
    throw new ShardError(`KUBARIUM_SHARD must be a number from 1 to ${SHARDS}, but is "${text}".`);
  return Number(text);
}

/** Unlike a count of commits, the tree's hash needs no history, and a rerun repeats it. @returns {number} */
export function shardOfTree() {
  try {
    const tree = execFileSync("git", ["rev-parse", "HEAD^{tree}"], { encoding: "utf8", stdio: "pipe" });
    return Number(BigInt(`0x${tree.trim()}`) % BigInt(SHARDS)) + 1;
  } catch (cause) {
    throw new ShardError(
      `Git gave no hash of the tree. Set KUBARIUM_SHARD to a number from 1 to ${SHARDS}.`,
      { cause },
    );
  }
}

/**
 * Neighboring cases take about the same time, so assigning them in turn balances the shards without a list of times.
 * @param {string} file relative to the root @param {number} index among the file's soak cases @returns {number}
 */
export const shardOf = (file, index) => ((crc32(file) + index) % SHARDS) + 1;
