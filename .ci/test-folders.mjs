// @ts-check
/** Resolves the folder arguments of `npm test`. */
import { existsSync } from "node:fs";
import path from "node:path";

/** Former folder names remain valid arguments. */
const MOVED = {
  "src/futures/": "src/scenarios/",
  "src/futures/living/": "src/scenarios/runner/",
  "src/house/": "src/repo-checks/",
  "src/late/": "src/lazy/",
  "src/server/": "src/cli/",
  "src/server/clients/": "src/conformance/clients/",
  "src/server/real/": "src/conformance/real/",
  "src/server/try/": "src/check/",
  "src/sim/node/kubelet/volumes/lasting/": "src/sim/node/kubelet/volumes/persistent/",
  "src/ui/futures/": "src/ui/scenarios/",
  "src/ui/i18n/": "src/i18n/",
  "src/ui/keep/": "src/ui/persistence/",
  "src/ui/words/": "src/ui/glossary/",
};

/** @param {string} arg with or without `src/` @returns {string[]} the existing folders that it selects */
export function foldersOf(arg) {
  const folder = path.posix.join("src", arg.replaceAll("\\", "/").replace(/^(?:\.\/)?src\//, ""), "/");
  const moved = Object.entries(MOVED).flatMap(([from, to]) => {
    if (folder.startsWith(from)) return [to + folder.slice(from.length)];
    return from.startsWith(folder) ? [to] : [];
  });
  return [...new Set([folder, ...moved])].filter((candidate) => existsSync(candidate));
}
