/** Evaluates seccomp profiles, and AppArmor rules that deny file reads and writes. */
import type { Confinement } from "./confinement";
import { allows } from "./seccomp";

/** Compiles a glob such as `/tmp/**`. A single `*` does not match a slash. */
function patternOf(glob: string): RegExp {
  const source = glob.replaceAll(/\*\*|[*?]|[^\w/*?]/g, (sign) =>
    sign === "**" ? ".*" : sign === "*" ? "[^/]*" : sign === "?" ? "[^/]" : `\\${sign}`,
  );
  return new RegExp(`^${source}$`);
}

const DENIED = /^\s*(?:audit\s+)?deny\s+(?:file\s+)?(\/\S*)\s+([a-z]+)\s*,/gm;

export const profiles: Confinement = {
  denies: (profile, right, path) =>
    Array.from(profile.matchAll(DENIED)).some(
      ([, glob = "", rights = ""]) => rights.replace("a", "w").includes(right) && patternOf(glob).test(path),
    ),
  allows,
};
