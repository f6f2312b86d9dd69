import { strFromU8, unzipSync } from "fflate";
import { expect, it, vi } from "vitest";
import { fc } from "../../../../testing/harness/property";
import { writeRefusal } from "./limits";
import { collisionFault, fileNameFault, folderNameFault, safeFolderName, withSafeNames } from "./names";
import { fakeBrowserForEachTest, openTab } from "./test-tabs";
import { zipFolder } from "./zip-folder";

fakeBrowserForEachTest();

const filesNamed = (...names: string[]): { name: string; text: string }[] =>
  names.map((name) => ({ name, text: name }));

it("makes given names safe without merging files, and makes texts plain", async () => {
  const tab = await openTab();
  const names = [
    "a b.yaml",
    "a-b.yaml",
    "../up.yaml",
    "/abs.yaml",
    "-rf",
    "__proto__",
    "x",
    "x/y",
    "gru\u0308n.yml",
  ];
  tab.createFolder(".kube; rm", [...filesNamed(...names), { name: "dos.yaml", text: "\uFEFFa\r\nb\r" }]);
  expect(tab.folder().name).toBe("kube-rm");
  expect(tab.texts()).toEqual({
    "a-b-2.yaml": "a b.yaml",
    "a-b.yaml": "a-b.yaml",
    "abs.yaml": "/abs.yaml",
    "dos.yaml": "a\nb\n",
    "grün.yml": "gru\u0308n.yml",
    proto: "__proto__",
    rf: "-rf",
    "up.yaml": "../up.yaml",
    x: "x",
    "x-2/y": "x/y",
  });
  expect(["web", "web", "pod.yaml", ""].map((name) => tab.createFolder(name).name)).toEqual([
    "web-2",
    "web-3",
    "pod-yaml",
    "folder",
  ]);
});

it("finds a valid name of its own for anything", async () => {
  const unit = fc.constantFrom(
    "a",
    "ü",
    "𠀀",
    ".",
    "/",
    "-",
    " ",
    "\n",
    "$",
    ".yaml",
    "__proto__",
    "b".repeat(29),
  );
  await fc.assert(
    fc.property(fc.array(fc.string({ unit }), { maxLength: 8 }), (wanted) => {
      const [files, folders]: [string[], string[]] = [[], []];
      for (const { name } of withSafeNames(filesNamed(...wanted, ...wanted))) {
        expect(fileNameFault(name) ?? collisionFault(name, files)).toBeUndefined();
        files.push(name);
      }
      for (const name of [...wanted, ...wanted]) {
        const safe = safeFolderName(name, folders);
        expect(folderNameFault(safe) ?? collisionFault(safe, folders)).toBeUndefined();
        folders.push(safe);
      }
      expect(files).toHaveLength(2 * wanted.length);
    }),
  );
});

it("completes a typed name, or says what is wrong with it", async () => {
  const tab = await openTab();
  const { id } = tab.createFolder("shop", filesNamed("a.yaml", "b.yaml", "c.d/e.yaml"));
  const before = tab.folder();
  for (const [typed, reason] of [
    [" ", "Enter a name"],
    ["../x", "“..” cannot"],
    ["/x", "A slash"],
    ["x/", "A slash"],
    ["-x", "hyphen"],
    ["a\tb", "only letters"],
    ["$(x)", "only letters"],
    ["__proto__/x", "cannot be used"],
    ["b", "b.yaml already exists"],
    ["c.d", "both a file and a subfolder"],
    ["b.yaml/x", "both a file and a subfolder"],
    ["x".repeat(61), "at most 60"],
  ] as const)
    expect(() => tab.renameFile(id, "a.yaml", typed), typed).toThrow(reason);
  for (const typed of ["web", ".kube", "etcd.env", "a/b", ""])
    expect(() => tab.renameFolder(id, typed), typed).toThrow(/./);
  expect(() => tab.write("../x.yaml", "")).toThrow("cannot be used");
  expect(tab.folder()).toBe(before);
  tab.renameFile(id, "a.yaml", " größe/网站 ");
  expect(tab.useFolders.getState().activeFile).toBe("größe/网站.yaml");
});

it("refuses to grow past the limits, in bytes, and always shrinks", async () => {
  const tab = await openTab();
  const many = filesNamed(...Array.from({ length: 201 }, (_, index) => `${index}.yaml`));
  expect(() => tab.createFolder("many", many)).toThrow("at most 200 files");
  const { id } = tab.createFolder("many", many.slice(1));
  expect(() => tab.write("more.yaml", "")).toThrow("at most 200 files");
  expect(() => tab.write("1.yaml", "ü".repeat(2_000_000))).toThrow("at most 4 MB");
  expect(writeRefusal(tab.folder(), "1.yaml", "x".repeat(4_000_000))).toContain("4 MB");
  tab.write("1.yaml", "x".repeat(3_000_000));
  const undo = tab.deleteFile(id, "1.yaml");
  tab.write("other.yaml", "x".repeat(3_000_000));
  undo();
  tab.write("1.yaml", "x".repeat(2_999_999));
  expect(() => tab.write("1.yaml", "x".repeat(3_000_000))).toThrow("4 MB");
});

it("counts bytes exactly through a series of edits", () => {
  let text = "aü€😀".repeat(390_000);
  for (const at of [1_900_000, 1_000_000, 4095, 0]) {
    text = `${text.slice(0, at)}😀é${text.slice(at + 5)}`;
    const room = 4_000_000 - Buffer.byteLength(text);
    const folder = { files: [{ name: "a.yaml", text }] };
    expect(writeRefusal(folder, "a.yaml", text + "x".repeat(room))).toBeUndefined();
    expect(writeRefusal(folder, "a.yaml", "x".repeat(room + 1) + text)).toContain("4 MB");
  }
});

it("replaces the last folder and the last file, until the deletion is undone", async () => {
  const tab = await openTab();
  const first = tab.texts();
  tab.write("web.yaml", "mine");
  const undoFolder = tab.deleteFolder(tab.folder().id);
  expect([tab.names(), tab.texts()]).toEqual([["web"], first]);
  undoFolder();
  const undoFile = tab.deleteFile(tab.folder().id, "web.yaml");
  expect(tab.texts()).toEqual({ "app.yaml": "" });
  undoFile();
  undoFile();
  expect([tab.names(), tab.texts()]).toEqual([["web"], { "web.yaml": "mine" }]);
});

it("keeps what was written between a deletion and its undo", async () => {
  const tab = await openTab();
  const undoFolder = tab.deleteFolder(tab.folder().id);
  const undoFile = tab.deleteFile(tab.folder().id, "web.yaml");
  tab.write("web.yaml", "new");
  undoFile();
  expect(Object.keys(tab.texts())).toEqual(["web-2.yaml", "web.yaml"]);
  undoFolder();
  expect(tab.names()).toEqual(["web", "web-2"]);
});

it("restores a lab's folder that has started again, and keeps the newer files beside it", async () => {
  const tab = await openTab();
  const undo = tab.deleteFolder(tab.createFolder("lab", filesNamed("mine.yaml"), "lab:a").id);
  tab.createFolder("lab", filesNamed("starter.yaml"), "lab:a");
  undo();
  undo();
  expect([tab.folder().id, Object.keys(tab.texts())]).toEqual(["lab:a", ["mine.yaml"]]);
  expect(tab.names()).toEqual(["lab", "lab-2", "web"]);
});

it("adds no extension to a name that tools expect without one, or that a moved file had", async () => {
  const tab = await openTab();
  const { id } = tab.createFolder("shop", filesNamed("a.yaml", "b.yaml", "c.yaml", "d.yaml", "run"));
  const names = {
    "a.yaml": "api/Dockerfile",
    "b.yaml": "LICENSE",
    "c.yaml": "profile",
    "d.yaml": "Web",
    run: "bin/run",
  };
  for (const [name, typed] of Object.entries(names)) tab.renameFile(id, name, typed);
  expect(Object.keys(tab.texts()).toSorted()).toEqual([
    "LICENSE",
    "Web.yaml",
    "api/Dockerfile",
    "bin/run",
    "profile.yaml",
  ]);
});

it("adds a file under a free name, unless it is there", async () => {
  const tab = await openTab();
  const { id } = tab.createFolder("shop", filesNamed("a.yaml"));
  for (const text of ["other\n", "a.yaml", "other\r\n"]) tab.addFile(id, { name: "a.yaml", text });
  expect(tab.texts()).toEqual({ "a.yaml": "a.yaml", "a-2.yaml": "other\n" });
  expect(tab.useFolders.getState().activeFile).toBe("a-2.yaml");
  tab.addFile(id, { name: "copy.yaml", text: "other\n" });
  expect(Object.keys(tab.texts())).toContain("copy.yaml");
});

it("zips names and texts as they are", async () => {
  vi.useRealTimers();
  const files = [
    { name: "größe/网站.yaml", text: "a: <b>ü</b>\n".repeat(30_000) },
    { name: "constructor", text: "" },
  ];
  const zip = await zipFolder({ id: "", name: "bücher", files });
  const entries = Object.entries(unzipSync(new Uint8Array(await zip.arrayBuffer())));
  expect(entries.map(([name, bytes]) => ({ name, text: strFromU8(bytes) }))).toEqual(
    files.map(({ name, text }) => ({ name: `bücher/${name}`, text })),
  );
});
