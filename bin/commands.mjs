// @ts-check
/** Describes this installation for help texts and hints: the command that runs it, and its version. */
import { readFileSync } from "node:fs";
import path from "node:path";

/** @param {string} word */
const quoted = (word) => (/^[\w@%+=:,./#-]+$/.test(word) ? word : `"${word}"`);

/**
 * @param {string} root of the checkout
 * @param {string} cwd the user's working directory
 * @returns {(script: string) => string}
 */
export function npmScripts(root, cwd) {
  const isInside = `${path.resolve(cwd)}${path.sep}`.startsWith(`${path.resolve(root)}${path.sep}`);
  const npm = isInside ? "npm" : `npm --prefix ${quoted(path.resolve(root))}`;
  return (script) => (script === "start" ? `${npm} start --` : `${npm} run -s ${script} --`);
}

/** Under npx, reads the install URL from the package.json in npx's cache. @param {string} root of the package */
export function installedCommand(root) {
  const project = path.resolve(root, "../..");
  if (path.basename(path.dirname(project)) !== "_npx") return "kubarium";
  const { dependencies } = JSON.parse(readFileSync(path.join(project, "package.json"), "utf8"));
  const address = String(dependencies?.kubarium);
  return /^(?:git|bitbucket)/.test(address) ? `npx --allow-git=root ${quoted(address)}` : "kubarium";
}

/** @param {string} root of the package @returns {string} */
export const packageVersion = (root) =>
  JSON.parse(readFileSync(path.join(root, "package.json"), "utf8")).version;
