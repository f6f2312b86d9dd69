import { expect, it } from "vitest";
import { afterFirst, baseName, directoryOf, firstPart, isBelow, resolvePath } from "./path";

it("splits ids and paths", () => {
  const parts = (id: string): string[] => [firstPart(id), afterFirst(id), baseName(id)];
  expect(parts("worker-1/web-1/nginx")).toEqual(["worker-1", "web-1/nginx", "nginx"]);
  expect(parts("etcd")).toEqual(["etcd", "etcd", "etcd"]);
  expect(["a/b/c", "a", "a/"].map(directoryOf)).toEqual(["a/b/", "", "a/"]);
});

it.each([
  ["/root", "a/../b", "/root/b"],
  ["/root", "/a//b/./", "/a/b"],
  ["/", "../..", "/"],
])("in the folder %s, resolves %s to %s", (folder, path, whole) => {
  expect(resolvePath(folder, path)).toBe(whole);
});

it("isBelow matches a folder and its descendants", () => {
  expect(["/a", "/a/b", "/ab", "/"].filter((path) => isBelow(path, "/a"))).toEqual(["/a", "/a/b"]);
  expect(isBelow("/a", "/")).toBe(true);
});
