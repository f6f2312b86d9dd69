import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";

const NEEDED = ["etcd", "etcdctl", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];
/** The versions used for the recordings. */
const PACKAGES = ["kubernetes-server=1.34.3", "kubernetes-node=1.34.3", "etcd=3.4.16"];
const PREFIX = path.resolve(".cache/real");

/** Returns the directory of the real binaries: `named`, or else one installed with micromamba. */
export function findBinaries(
  named: string | undefined,
  more: readonly string[] = [],
  needed: readonly string[] = NEEDED,
): string {
  const lackingIn = (folder: string): string[] =>
    [...needed, ...more].filter((name) => !existsSync(path.join(folder, name)));
  const folder = path.resolve(named ?? path.join(PREFIX, "bin"));
  if (named === undefined && lackingIn(folder).length > 0) {
    const args = ["create", "-y", "-p", PREFIX, "--override-channels", "-c", "conda-forge", ...PACKAGES];
    spawnSync("micromamba", args, { stdio: "inherit" });
  }
  const lacking = lackingIn(folder);
  if (lacking.length === 0) return folder;
  throw new Error(
    `${folder} lacks ${lacking.join(", ")}.\n` +
      `Install micromamba and leave out --programs: it gets ${PACKAGES.join(", ")} from conda-forge.\n` +
      "Or put the programs of a release of Kubernetes and of etcd into a folder, and name it: --programs FOLDER.",
  );
}

/** The kubectl that the tests of real clients use. */
export function findKubectl(): string {
  const program = path.resolve(".cache/clients/1.36/kubectl");
  if (!existsSync(program)) throw new Error("The real kubectl is missing. Get it: npm test -- clients");
  return program;
}
