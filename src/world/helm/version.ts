/** Build info of the modeled Helm release. Tests compare against the same real release. */
export const HELM_BUILD = {
  Version: "v4.2.3",
  GitCommit: "43e8b7feece8beb0fcba47059ec9b522fd929a64",
  GitTreeState: "clean",
  GoVersion: "go1.26.5",
  KubeClientVersion: "v1.36",
} as const;

/** The output of `helm version`. */
export function versionText(short: boolean): string {
  const { Version: version, GitCommit: commit } = HELM_BUILD;
  if (short) return `${version}+g${commit.slice(0, 7)}`;
  const fields = Object.entries(HELM_BUILD).map(([name, value]) => `${name}:"${value}"`);
  return `version.BuildInfo{${fields.join(", ")}}`;
}
