/** Builds the guest's disk from Debian's packages and the Kubernetes binaries. No package script runs on the host. */
import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import path from "node:path";
import process from "node:process";
import { IMAGE } from "./steps";

/** The extracted packages. Delete the folder to get newer ones. */
const PACKAGES_ROOT = path.resolve(".cache/real-node");
const SCRIPTS = "src/testing/conformance/real/node/guest";
const PAUSE_IMAGE = "kubarium.invalid/pause:1";
export const BUSYBOX = path.join(PACKAGES_ROOT, "usr/bin/busybox");

/** The cloud kernel has NVMe and ext4 built in, so it needs no initrd. */
const PACKAGES = `linux-image-cloud-amd64 containerd runc containernetworking-plugins iptables nftables conntrack
  busybox-static kmod mount util-linux iproute2 coreutils dash base-files findutils libc-bin perl-base`;

/** The host's programs, with the Debian package of each. */
const TOOLS = {
  "qemu-system-x86_64": "qemu-system-x86",
  mmdebstrap: "mmdebstrap",
  mke2fs: "e2fsprogs",
  depmod: "kmod",
  setpriv: "util-linux",
  openssl: "openssl",
};

const FILES = {
  "etc/passwd": "root:x:0:0::/root:/bin/sh",
  "etc/group": "root:x:0:",
  "etc/hosts": "127.0.0.1 localhost",
  "etc/resolv.conf": "nameserver 127.0.0.1",
  "etc/machine-id": "1".repeat(32),
  "etc/containerd/config.toml": `version = 2
    [plugins."io.containerd.grpc.v1.cri"]
    sandbox_image = "${PAUSE_IMAGE}"
    cni.bin_dir = "/usr/lib/cni"`,
  "etc/cni/net.d/10-pods.conflist": JSON.stringify({
    cniVersion: "1.0.0",
    name: "pods",
    plugins: [
      { type: "bridge", isDefaultGateway: true, ipam: { type: "host-local", subnet: "10.244.0.0/24" } },
    ],
  }),
  "etc/kubernetes/kubelet.yaml": JSON.stringify({
    apiVersion: "kubelet.config.k8s.io/v1beta1",
    kind: "KubeletConfiguration",
    address: "127.0.0.1",
    cgroupDriver: "cgroupfs",
    staticPodPath: "/etc/kubernetes/manifests",
    clusterDNS: ["10.96.0.10"],
    clusterDomain: "cluster.local",
  }),
};

/** @throws an error that lists every missing prerequisite */
export function checkHost(searchPath = process.env["PATH"] ?? ""): void {
  const folders = searchPath.split(path.delimiter);
  const missing = Object.entries(TOOLS).filter(
    ([tool]) => !folders.some((it) => fs.existsSync(path.join(it, tool))),
  );
  if (missing.length > 0)
    throw new Error(
      `The node stories need these programs on PATH: ${missing.map(([tool]) => tool).join(", ")}.\n` +
        `On Debian: apt-get install ${missing.map(([, name]) => name).join(" ")}`,
    );
  if (process.platform !== "linux" || process.arch !== "x64")
    throw new Error("The node stories need Linux on x86-64.");
}

function extractPackages(): void {
  if (fs.existsSync(PACKAGES_ROOT)) return;
  const partial = `${PACKAGES_ROOT}.partial`;
  fs.rmSync(partial, { recursive: true, force: true });
  fs.mkdirSync(partial, { recursive: true });
  const args = ["--variant=extract", `--include=${PACKAGES.split(/\s+/).join()}`, "trixie", partial];
  if (spawnSync("mmdebstrap", args, { stdio: ["ignore", "inherit", "inherit"] }).status !== 0)
    throw new Error(
      "mmdebstrap failed. It needs a Debian mirror, and a debian-archive-keyring that knows Debian 13.",
    );
  fs.renameSync(partial, PACKAGES_ROOT);
}

/** Replaces a file. An absolute symbolic link in its place would otherwise lead out of the tree. */
function write(file: string, content: string | Buffer, mode = 0o644): void {
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.rmSync(file, { force: true });
  fs.writeFileSync(file, content, { mode });
}

function installBusybox(folder: string): void {
  write(path.join(folder, "busybox"), fs.readFileSync(BUSYBOX), 0o755);
  for (const applet of execFileSync(BUSYBOX, ["--list"], { encoding: "utf8" }).trim().split("\n"))
    if (applet !== "busybox") fs.symlinkSync("busybox", path.join(folder, applet));
}

/** Writes the stories' image and the pause image as Docker archives. Both are one layer of BusyBox. */
function writeImages(work: string, destination: string): void {
  installBusybox(path.join(work, "layer/bin"));
  for (const folder of ["tmp", "etc"]) fs.mkdirSync(path.join(work, "layer", folder));
  execFileSync("tar", ["-C", "layer", "-cf", "layer.tar", "."], { cwd: work });
  const digest = createHash("sha256")
    .update(fs.readFileSync(path.join(work, "layer.tar")))
    .digest("hex");
  const commands = { [IMAGE]: ["sh"], [PAUSE_IMAGE]: ["sleep", "999999"] };
  for (const [i, [tag, Cmd]] of Object.entries(commands).entries()) {
    const rootfs = { type: "layers", diff_ids: [`sha256:${digest}`] };
    const files = {
      "config.json": { architecture: "amd64", os: "linux", config: { Env: ["PATH=/bin"], Cmd }, rootfs },
      "manifest.json": [{ Config: "config.json", RepoTags: [tag], Layers: ["layer.tar"] }],
    };
    for (const [name, content] of Object.entries(files))
      write(path.join(work, name), JSON.stringify(content));
    execFileSync("tar", ["-cf", path.join(destination, `${i}.tar`), "layer.tar", ...Object.keys(files)], {
      cwd: work,
    });
  }
}

/** Writes `disk.img` and `vmlinuz` into `folder`, which must hold the node's kubeconfigs and the CA certificate. */
export function buildDisk(folder: string, binaries: string): void {
  extractPackages();
  const root = path.join(folder, "root");
  const inRoot = (...parts: string[]): string => path.join(root, ...parts);
  const install = (from: string, name: string, to: string): void =>
    write(inRoot(to, name), fs.readFileSync(path.join(from, name)), 0o755);
  execFileSync("cp", ["-a", PACKAGES_ROOT, root]);
  for (const name of ["images", "etc/kubernetes/manifests"]) fs.mkdirSync(inRoot(name), { recursive: true });
  for (const [name, text] of Object.entries(FILES)) write(inRoot(name), `${text}\n`);
  for (const name of ["kubelet", "kube-proxy"]) install(binaries, name, "usr/local/bin");
  for (const name of ["kubelet.conf", "kube-proxy.conf", "ca.crt"]) install(folder, name, "etc/kubernetes");
  install(SCRIPTS, "init", ".");
  install(SCRIPTS, "systemctl", "usr/local/bin");
  installBusybox(inRoot("busybox"));
  for (const tool of ["iptables", "ip6tables"])
    for (const suffix of ["", "-save", "-restore"])
      fs.symlinkSync("xtables-nft-multi", inRoot("usr/sbin", tool + suffix));
  writeImages(path.join(folder, "images"), inRoot("images"));
  const kernel = fs.readdirSync(inRoot("boot")).find((name) => name.startsWith("vmlinuz")) ?? "vmlinuz";
  fs.copyFileSync(inRoot("boot", kernel), path.join(folder, "vmlinuz"));
  execFileSync("depmod", ["--basedir", root, kernel.replace("vmlinuz-", "")]);
  execFileSync("mke2fs", ["-q", "-t", "ext4", "-d", root, "disk.img", "6G"], { cwd: folder });
  fs.rmSync(root, { recursive: true });
}
