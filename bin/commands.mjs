// @ts-check
/** The words that run a program of Kubarium where its user stands: help and hints print them. */
import { readFileSync } from "node:fs";
import path from "node:path";

/** @param {string} word */
const quoted = (word) => (/^[\w@%+=:,./#-]+$/.test(word) ? word : `"${word}"`);

/**
 * @param {string} root of the checkout
 * @param {string} place where the user stands
 * @returns {(script: string) => string}
 */
export function npmScripts(root, place) {
  const isInside = `${path.resolve(place)}${path.sep}`.startsWith(`${path.resolve(root)}${path.sep}`);
  const npm = isInside ? "npm" : `npm --prefix ${quoted(path.resolve(root))}`;
  return (script) => (script === "start" ? `${npm} start --` : `${npm} run -s ${script} --`);
}

/** npx keeps what it fetched in a folder of its own, which says from where. @param {string} root of the package */
export function installedCommand(root) {
  const project = path.resolve(root, "../..");
  if (path.basename(path.dirname(project)) !== "_npx") return "kubarium";
  const { dependencies } = JSON.parse(readFileSync(path.join(project, "package.json"), "utf8"));
  const address = String(dependencies?.kubarium);
  return /^(?:git|bitbucket)/.test(address) ? `npx --allow-git=root ${quoted(address)}` : "kubarium";
}
