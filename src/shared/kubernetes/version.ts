/** The Kubernetes version of a new cluster's binaries and manifests. */
export const KUBERNETES_VERSION = "v1.36.3";

/** Build metadata of that release; other versions report only their number. */
const BUILD = {
  gitCommit: "0f29094e5b73085e3802ecc1298ecae13866bfe6",
  gitTreeState: "clean",
  buildDate: "2026-07-22T18:10:35Z",
};
const UNKNOWN_BUILD = { gitCommit: "", gitTreeState: "", buildDate: "1970-01-01T00:00:00Z" };

/** The version that a component reports, taken from its binary. */
export function versionOf(process: { readonly version: string }): string {
  return /^v1\.\d+/.test(process.version) ? process.version : KUBERNETES_VERSION;
}

/** Returns `1.36` for `v1.36.3`. */
export function minorOf(version: string): string {
  return version.slice(1).split(".", 2).join(".");
}

/** The version info for `kubectl version` and `/version`, in upstream's field order. */
export function versionInfo(version: string) {
  const [major = "", minor = ""] = minorOf(version).split(".");
  return {
    major,
    minor,
    gitVersion: version,
    ...(version === KUBERNETES_VERSION ? BUILD : UNKNOWN_BUILD),
    goVersion: "go1.26.5",
    compiler: "gc",
    platform: "linux/amd64",
  };
}
