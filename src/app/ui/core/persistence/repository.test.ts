import { expect, it } from "vitest";
import { readTar } from "../../../../shared/encoding/tar";
import type { PickedFile } from "../navigation/layers";
import { MAX_WORKSTATION_FILE_CHARS } from "./manifests";
import { isRepository, pack } from "./repository";

const pickedFile = (path: string, content: BlobPart = ""): PickedFile => ({
  path,
  file: new File([content], "f"),
});

it.each([
  [["course/ch02/pod.yaml"], true],
  [["course/pod.yaml", "course/README.md"], true],
  [["k8s/pod.yaml", "k8s/service.yaml"], false],
  [["README.md", "pod.yaml"], false],
])("distinguishes a project folder from manifests to apply: %j", (paths, expected) => {
  expect(isRepository(paths.map((path) => pickedFile(path)))).toBe(expected);
});

it("preserves paths, makes scripts executable, and counts skipped binary files", async () => {
  const { archive, tops, leftOut } = await pack([
    pickedFile("my course/ch01/pod.yaml", "a: 1\r\n"),
    pickedFile("my course/ch02/pod.yaml", "b: 22\r\n"),
    pickedFile("my course/set up.sh", "#!/bin/sh\n"),
    pickedFile("my course/.git/config", "[core]\n"),
    pickedFile("my course/logo.png", new Uint8Array([0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0, 0, 13])),
  ]);
  expect(readTar(archive)?.map(({ name, mode, text }) => [name, mode, text])).toEqual([
    ["my-course/ch01/pod.yaml", 0o644, "a: 1\n"],
    ["my-course/ch02/pod.yaml", 0o644, "b: 22\n"],
    ["my-course/set up.sh", 0o755, "#!/bin/sh\n"],
  ]);
  expect({ tops, leftOut }).toEqual({ tops: ["my-course"], leftOut: 1 });
});

it("omits the largest files when the archive would exceed the size limit", async () => {
  const large = [1, 2, 3].map((n) =>
    pickedFile(`c/lib/${n}.js`, "x".repeat(MAX_WORKSTATION_FILE_CHARS / 3 + n)),
  );
  const { archive, entries, leftOut } = await pack([...large, pickedFile("c/k8s/pod.yaml", "kind: Pod\n")]);
  expect(entries.map(({ name }) => name)).toEqual(["c/k8s/pod.yaml", "c/lib/1.js", "c/lib/2.js"]);
  expect(leftOut).toBe(1);
  expect(archive.length).toBeLessThanOrEqual(MAX_WORKSTATION_FILE_CHARS);
});
