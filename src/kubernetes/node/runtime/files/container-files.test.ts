import { expect, it } from "vitest";
import { createTestNetwork } from "../../../../machine/kernel/test-network";
import { FileError } from "../../../../machine/userland/filesystem/files";
import { fileTree, makeFolders, mountsOf, type FolderNode } from "../cri/file-tree";
import type { ContainerConfig, Mount, RunAs } from "../cri/types";
import { containerFiles } from "./container-files";

const ROOT = { mode: 0o755, uid: 0, gid: 0 };
const CONFIG: ContainerConfig = {
  name: "main",
  image: "busybox",
  attempt: 0,
  command: [],
  args: [],
  env: [],
  resources: { cpuRequest: 0, cpuLimit: 0, memoryRequest: 0, memoryLimit: 0 },
  mounts: [],
  stdin: false,
  tty: false,
  hash: "",
  gracePeriod: 30,
};
const SANDBOX = {
  podUid: "u",
  namespace: "default",
  name: "web-1",
  attempt: 0,
  hostNetwork: false,
  dns: { servers: [], searches: [], ndots: 5 },
};

/** Creates a host with a one-file volume, and a factory for container file systems. */
function machine() {
  const { a: host } = createTestNetwork();
  const volume = fileTree({ ...ROOT, mode: 0o2777, gid: 2000 }, 100);
  mountsOf(host).set("/volume", volume);
  const put = (folder: FolderNode, name: string, content: string, mode = 0o644): void =>
    void folder.entries.set(name, { kind: "file", content, ...ROOT, mode });
  put(volume.root, "note", "one");
  put(volume.root, "secret", "x", 0o400);
  const files = (mounts: readonly Mount[], user: Partial<RunAs> = {}, readOnlyRoot = false) =>
    containerFiles(host, { config: SANDBOX, ip: "10.244.1.5" }, { ...CONFIG, mounts, user, readOnlyRoot });
  return { host, volume, put, files };
}

const why = (act: () => unknown): string => {
  try {
    act();
  } catch (e) {
    if (e instanceof FileError) return e.message;
    throw e;
  }
  return "fine";
};

it("isolates root file systems and shares mounts", () => {
  const { host, files } = machine();
  const mount = { containerPath: "/data/", hostPath: "/volume" };
  const one = files([mount, { containerPath: "/host", hostPath: "/" }]);
  const two = files([mount]);
  one.write("/data/new", "shared");
  one.write("/tmp/own", "mine");
  one.write("/host/opt/x", "on the disk");
  expect(two.read("/data/new")).toBe("shared");
  expect(two.read("/tmp/own")).toBeUndefined();
  expect(host.disk.read("/opt/x")).toBe("on the disk");
  expect(two.list("/data")).toEqual(["new", "note", "secret"]);
  expect(two.list("/")).toEqual(expect.arrayContaining(["data/", "etc/", "tmp/"]));
  expect(two.read("/etc/hosts")).toContain("10.244.1.5\tweb-1");
  one.move("/tmp/own", "/data/own");
  expect([one.isFile("/tmp/own"), two.read("/data/own")]).toEqual([false, "mine"]);
});

it("enforces ownership and permissions", () => {
  const { files } = machine();
  const mounts = [{ containerPath: "/data", hostPath: "/volume" }];
  const own = files(mounts, { uid: 1000, gid: 3000, groups: [2000] });
  own.write("/data/mine", "x");
  expect(own.stat("/data/mine")).toMatchObject({ uid: 1000, gid: 2000, mode: 0o644, size: 1 });
  expect(why(() => own.read("/data/secret"))).toBe("Permission denied");
  expect(why(() => own.write("/data/note", ""))).toBe("Permission denied");
  expect(why(() => own.write("/etc/x", ""))).toBe("Permission denied");
  expect(why(() => own.write("/tmp/x", ""))).toBe("fine");
  const locked = files(
    [{ ...mounts[0], readOnly: true } as Mount, { containerPath: "/w", hostPath: "/volume" }],
    {},
    true,
  );
  expect(why(() => locked.write("/data/x", ""))).toBe("Read-only file system");
  expect(why(() => locked.mkdir("/tmp/x"))).toBe("Read-only file system");
  expect(why(() => locked.write("/w/x", ""))).toBe("fine");
  expect(why(() => locked.rmdir("/w"))).toBe("Resource busy");
});

it("enforces the size limit, and frees space on removal", () => {
  const { volume, files } = machine();
  const all = files([{ containerPath: "/data", hostPath: "/volume" }]);
  all.write("/data/a", "a".repeat(60));
  expect(why(() => all.write("/data/b", "b".repeat(60)))).toBe("No space left on device");
  all.remove("/data/a");
  all.write("/data/b", "b".repeat(60));
  expect(volume.used).toBe(60);
});

it("keeps a subPath mount bound to the original file", () => {
  const { volume, put, files } = machine();
  const file = files([{ containerPath: "/etc/app/note", hostPath: "/volume", subPath: "note" }]);
  const folder = files([{ containerPath: "/logs", hostPath: "/volume", subPath: "a/b" }]);
  put(volume.root, "note", "two");
  expect(file.read("/etc/app/note")).toBe("one");
  expect(file.list("/etc/app")).toEqual(["note"]);
  folder.write("/logs/x", "1");
  expect(makeFolders(volume.root, "a/b", ROOT)?.entries.has("x")).toBe(true);
});

it("allows chmod for owners and chown for root", () => {
  const { files } = machine();
  const mount = { containerPath: "/data", hostPath: "/volume" };
  const [root, other] = [files([mount]), files([mount], { uid: 1000, gid: 1000 })];
  const chmod = (path: string, mode: number) => why(() => other.chmod?.(path, mode));
  const write = (text: string) => why(() => other.write("/data/note", text));
  expect([write("two"), chmod("/data/note", 0o666)]).toEqual([
    "Permission denied",
    "Operation not permitted",
  ]);
  root.chown?.("/data/note", 1000, undefined);
  expect([write("two"), chmod("/data/note", 0o400), write("three")]).toEqual([
    "fine",
    "fine",
    "Permission denied",
  ]);
  expect(root.stat("/data/note")).toMatchObject({ mode: 0o400, uid: 1000, gid: 0 });
  const readOnly = files([{ ...mount, readOnly: true }]);
  expect(why(() => readOnly.chmod?.("/data/note", 0o777))).toBe("Read-only file system");
});
