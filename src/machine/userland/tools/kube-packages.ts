/** Kubernetes package versions available to a machine. Each minor version has its own repository. */
import { KUBERNETES_VERSION, minorOf } from "../../../shared/kubernetes/version";
import type { ShellIo } from "../shell/shell-io";

const SOURCES = "/etc/apt/sources.list.d";
/** The minor versions whose lists `apt-get update` has fetched. */
const FETCHED = "/var/lib/apt/lists/kubernetes";
const MAX_PATCHES = 14;

export const repositoryOf = (minor: string): string => `https://pkgs.k8s.io/core:/stable:/v${minor}/deb`;

const numbersOf = (version: string): readonly number[] => version.replace(/^v/, "").split(".").map(Number);

/** Returns a negative number if `a` is older than `b`. */
export function compareVersions(a: string, b: string): number {
  const [left, right] = [numbersOf(a), numbersOf(b)];
  const at = left.findIndex((number, i) => number !== right[i]);
  return at < 0 ? 0 : (left[at] ?? 0) - (right[at] ?? 0);
}

/** Lists a minor version's releases, newest first. Releases extend one patch and one minor past the default. */
export function releasesOf(minor: string): readonly string[] {
  const [, own = 0, patch = 0] = numbersOf(KUBERNETES_VERSION);
  const behind = own - (numbersOf(minor)[1] ?? 0);
  const count = behind < -1 ? 0 : behind < 0 ? 2 : Math.min(patch + 1 + 4 * behind, MAX_PATCHES) + 1;
  return Array.from({ length: count }, (_, n) => `v${minor}.${count - 1 - n}`);
}

/** Returns the machine's APT sources, one per line. */
export const sourcesOf = ({ files }: ShellIo): string =>
  ["/etc/apt/sources.list", ...(files.list(SOURCES) ?? []).map((file) => `${SOURCES}/${file}`)]
    .map((path) => files.read(path) ?? "")
    .join("\n");

/** Fetches the package lists of the configured repositories. @returns whether all repositories exist */
export function fetchLists(io: ShellIo): boolean {
  const minors = Array.from(
    sourcesOf(io).matchAll(/^deb .*pkgs\.k8s\.io\/core:\/stable:\/v(1\.\d+)\//gm),
    ([, minor = ""]) => minor,
  );
  io.files.write(FETCHED, minors.join("\n"));
  for (const [i, minor] of minors.entries()) {
    const list = `${repositoryOf(minor)}  InRelease`;
    if (releasesOf(minor).length > 0) io.out(`Get:${i + 1} ${list}\n`);
    else io.err(`Err:${i + 1} ${list}\n  403  Forbidden\nE: The repository '${list}' is not signed.\n`);
  }
  return minors.every((minor) => releasesOf(minor).length > 0);
}

/** Returns the available versions of a Kubernetes package, newest first, or [] for other packages. */
export function versionsOf({ process: { host }, files }: ShellIo, name: string): readonly string[] {
  const now = host.installed.get(name);
  if (now === undefined) return [];
  const minors = files.read(FETCHED)?.match(/\S+/g) ?? [minorOf(now)];
  return [...new Set([now, ...minors.flatMap(releasesOf)])].toSorted((a, b) => compareVersions(b, a));
}

/** Converts `v1.36.3` to the package version `1.36.3-1.1`. */
export const packageVersion = (version: string): string => `${version.slice(1)}-1.1`;
