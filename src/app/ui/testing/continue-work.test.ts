/** Continuing from a result file, and the storage that several versions share. */
import { IDBFactory } from "fake-indexeddb";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { readResult, writeResult, type Result } from "../../lessons/results/result-file";
import FORMAT_1 from "../../lessons/results/testdata/format-1.json?raw";
import FORMAT_2 from "../../lessons/results/testdata/format-2.json?raw";
import { labKeyOfFolder } from "../core/files/limits";
import { browser, fakeBrowserForEachTest, openTab, settle } from "../core/files/test-tabs";

const downloads = vi.hoisted((): Blob[] => []);
vi.mock("../core/components/download", () => ({
  fileName: String,
  download: (_: string, file: Blob) => downloads.push(file),
}));

fakeBrowserForEachTest();
beforeEach(() => {
  // The database of the progress needs the real `setImmediate`.
  vi.useRealTimers().useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] });
  vi.stubGlobal("indexedDB", new IDBFactory());
});

async function loadPage() {
  const page = {
    ...(await openTab()),
    ...(await import("../core/labs/lab-folder")),
    ...(await import("../core/labs/lab-progress")),
    ...(await import("../core/labs/lab-source")),
    ...(await import("../core/progress/progress-store")),
    ...(await import("../learn/lessons/progress")),
    ...(await import("../learn/homework/save-result")),
    ...(await import("../learn/homework/continue/restore-work")),
  };
  await page.progressLoaded;
  const restore = (text: string) => {
    const result = readResult(text);
    if ("key" in result) throw new Error(result.key);
    const labs = (result.labs ?? []).map((lab) => ({
      ...lab,
      filesHash: "",
      readFiles: () => Promise.resolve(lab.files),
    }));
    return page.restoreWork({ ...result, labs, incidents: [] });
  };
  const ownLab = (title: string) => {
    const source =
      `---\nformat: 1\nkind: lab\ntitle: ${title}\nminutes: 5\n---\n` +
      "## A\nid: a\n~~~test\n- Runs `web.ready is 1`\n~~~\n";
    const read = page.readOwnLab({ name: title, source });
    if ("problems" in read) throw new Error(title);
    return read;
  };
  return { ...page, restore, ownLab, builtIn: (await page.loadLab("architecture"))! };
}

const SAVED = "2026-03-02T12:00:00.000Z";
const FILES = [{ name: "web.yaml", text: "kind: Service\n" }];
const RUN = { id: "deploy", passed: true };
const resultWith = (parts: Partial<Result>): string =>
  writeResult({ name: "Ada", saved: SAVED, lessons: [], ...parts });
const store = (key: string, value: unknown): void =>
  browser.local.setItem(`kubarium.${key}`, JSON.stringify(value));
const stored = (key: string): unknown => JSON.parse(browser.local.getItem(`kubarium.${key}`) ?? "null");

it("says once that a chart's folder has another name than the lab's commands use", async () => {
  const page = await loadPage();
  const lab = (await page.loadLab("helm"))!;
  page.createFolder("lab-architecture");
  await page.openLabFolder(page.builtIn);
  page.createFolder("webshop");
  expect(page.toasts()).toEqual([]);
  await page.openLabFolder(lab);
  expect(page.toasts()).toEqual([expect.stringMatching(/~\/webshop-2: .*~\/webshop\b/)]);
  const { useUi } = await import("../core/settings/ui-store");
  useUi.setState({ toasts: [] });
  await page.openLabFolder(lab);
  expect(page.toasts()).toEqual([]);
});

describe("Continue this work", () => {
  it("replaces starter files, and gives the same result after a reload", async () => {
    const page = await loadPage();
    await page.openLabFolder(page.builtIn);
    const { title, version } = page.builtIn.lab;
    const labs = [{ id: "architecture", title, version, tasks: [RUN], files: FILES }];
    const lessons = [{ id: "44-etcd", done: false, started: SAVED, steps: [{ solved: true, shown: 1 }] }];
    await page.restore(resultWith({ lessons, labs }));
    await Promise.all([settle(), page.syncProgress()]);
    const next = await loadPage();
    const { name = "", assignment, place } = next.useProgress.getState();
    expect(place).toMatchObject({ id: "44-etcd", step: 1 });
    await next.saveResult(name, assignment);
    expect(readResult(await downloads.at(-1)!.text())).toMatchObject({ name: "Ada", lessons, labs });
    expect(await next.restore(resultWith({ lessons, labs }))).toMatchObject({
      lessons: [{ outcome: "unchanged" }],
      labs: [{ outcome: { restored: [], kept: [] } }],
      assignment: "kept",
    });
  });

  it.each([[[]], [["lab:architecture"]]])("gives a lab alone the homework %j that it had", async (items) => {
    const page = await loadPage();
    page.saveAssignment(items);
    await page.saveResult("Ada", ["lab:architecture"]);
    page.clearProgress();
    await page.restore(await downloads.at(-1)!.text());
    expect(page.useProgress.getState().assignment).toEqual(items);
  });

  it("keeps the corrected homework of the address", async () => {
    const page = await loadPage();
    const corrected = ["44-etcd", "47-the-kubelet"];
    vi.stubGlobal("location", new URL(`https://example.org/?assign=${corrected.join(",")}`));
    onTestFinished(() => void vi.stubGlobal("location", undefined));
    page.saveAssignment(corrected);
    const lessons = ["44-etcd", "46-the-scheduler"].map((id) => ({ id, done: true, steps: [] }));
    await page.restore(resultWith({ lessons }));
    expect(page.useProgress.getState().assignment).toEqual(corrected);
  });

  it("keeps edited files, and replaces them only on request, with a backup", async () => {
    const page = await loadPage();
    await page.openLabFolder(page.builtIn);
    page.write("web.yaml", "newer");
    const [report] = (await page.restore(FORMAT_2)).labs;
    expect([report?.outcome, page.texts()]).toMatchObject([{ kept: ["web.yaml"] }, { "web.yaml": "newer" }]);
    await page.restoreHandedIn(report!.lab, SAVED, "replace");
    expect(page.folder().files).toEqual(FILES);
    const backup = page.useFolders.getState().folders.find(({ name }) => name === "lab-architecture-backup");
    expect(backup?.files).toEqual([{ name: "web.yaml", text: "newer" }]);
    // The file's verdict is for another version of the lab.
    expect(page.labRecordOf("architecture")?.tasks).toEqual([]);
  });

  it("merges format 1 with later steps, and keeps the first guess", async () => {
    const page = await loadPage();
    const id = "01-want-three-have-three";
    page.saveAssignment(["44-etcd"]);
    page.saveRecord(id, { started: SAVED, steps: [{ guess: { choice: 1, right: true } }, { solved: true }] });
    expect(await page.restore(FORMAT_1)).toMatchObject({
      lessons: [{ outcome: "merged" }, { outcome: "unchanged" }],
      assignment: "replaced",
    });
    const steps = [{ guess: { right: false }, shown: 2, solved: true }, { solved: true }];
    expect(page.useProgress.getState()).toMatchObject({ done: [id], records: { [id]: { steps } } });
  });

  it("restores an own lab before the browser has it, beside a lab that is too large", async () => {
    const page = await loadPage();
    const loaded = page.ownLab("Mine");
    const lab = {
      id: loaded.key,
      title: "Mine",
      version: loaded.lab.version,
      tasks: [{ id: "a", passed: true }],
      files: FILES,
    };
    const large = { ...lab, id: "own-large", files: [{ name: "a.yaml", text: "x".repeat(300_000) }] };
    const { labs } = await page.restore(resultWith({ labs: [large, lab] }));
    expect(labs).toMatchObject([{ outcome: expect.any(Error) }, { outcome: { isKnown: false } }]);
    expect((await page.openLabFolder(loaded)).files).toEqual(FILES);
    // Its one tested task need not be all that it has.
    expect(page.useProgress.getState().labs).toEqual([]);
  });

  it.each([
    ["full", "QuotaExceededError"],
    ["unavailable", "SecurityError"],
  ] as const)("works in memory while storage is %s, and names that cause", async (fault, name) => {
    function refuse(): never {
      throw new DOMException("", name);
    }
    browser.fault = fault;
    vi.stubGlobal("indexedDB", { open: refuse });
    browser.local.setItem = refuse;
    if (fault === "unavailable") {
      browser.local.getItem = refuse;
      vi.stubGlobal("BroadcastChannel", refuse);
    }
    const page = await loadPage();
    await page.restore(FORMAT_2);
    await settle();
    expect(await page.readLabFiles("architecture")).toEqual(FILES);
    expect([page.useProgress.getState().fault, page.useFolders.getState().storageError]).toEqual([
      fault,
      fault,
    ]);
  });
});

describe("the records of another version", () => {
  it("stay as they are if their format is later", async () => {
    const keys = ["progress", "lessons", "lesson", "labs", "own-labs", "unwritten", "controller.samples"];
    for (const key of keys) store(key, { format: 9 });
    const page = await loadPage();
    await page.restore(FORMAT_1);
    await page.restore(FORMAT_2);
    await page.keepOwnLab(page.ownLab("Mine"));
    page.clearProgress();
    (await import("../learn/controller-editor/drafts")).saveDraft("samples", "text");
    const pending = await import("../core/persistence/pending-save");
    await pending.flushPendingSave();
    pending.stashPendingSave({ about: { id: "a", saved: 1, span: 1, actions: 1 }, text: "" });
    expect(keys.map(stored)).toEqual(keys.map(() => ({ format: 9 })));
  });

  it("keep unknown tasks and members when a lesson or a lab is recorded", async () => {
    const records = { "44-etcd": { extra: 1, steps: [{ extra: 1 }] } };
    const tasks = [{ id: "future", passed: true, filesHash: "", extra: 1 }];
    const record = {
      id: "architecture",
      title: "A",
      version: "next",
      taskCount: 1,
      started: SAVED,
      tasks,
      extra: 1,
    };
    store("progress", { format: 2, records });
    store("labs", { format: 1, records: [record] });
    const page = await loadPage();
    page.recordStep("44-etcd", 0, { type: "solved", stepCount: 1 });
    page.recordVerdicts({ id: record.id, lab: page.builtIn.lab, files: FILES }, [RUN]);
    await page.syncProgress();
    expect(page.labRecordOf(record.id)?.tasks).toMatchObject([RUN]);
    page.recordVerdicts({ id: record.id, lab: record, files: FILES }, []);
    await page.syncProgress();
    expect((await loadPage()).useProgress.getState()).toMatchObject({ records, labs: [record] });
  });

  it.each([[["lab:architecture"]], [["lab:architecture", "lab:architecture+"]]])(
    "leave a lab one folder, also after a reload, if they have the ids %j",
    async (ids) => {
      const later = { format: 9 };
      for (const id of ids) browser.records.set(id, later);
      const page = await loadPage();
      await page.openLabFolder(page.builtIn);
      await settle();
      page.write("mine.yaml", "edited");
      await settle();
      const next = await loadPage();
      const folder = await next.openLabFolder(next.builtIn);
      expect(folder.files).toEqual(page.folder().files);
      expect(labKeyOfFolder(folder.id)).toBe("architecture");
      const { title, version } = next.builtIn.lab;
      await next.restore(
        resultWith({ labs: [{ id: "architecture", title, version, tasks: [], files: FILES }] }),
      );
      await settle();
      expect(await next.readLabFiles("architecture")).toEqual(
        expect.arrayContaining([{ name: "mine.yaml", text: "edited" }, ...FILES]),
      );
      expect(next.names().filter((name) => name.startsWith("lab-"))).toEqual(["lab-architecture"]);
      for (const id of ids) expect(browser.records.get(id)).toBe(later);
    },
  );

  it("keep the unknown members of a folder and its files through edits", async () => {
    const revision = { writer: "other", count: 1 };
    browser.records.set("a", {
      format: 1,
      name: "a",
      revision,
      extra: 1,
      files: [{ ...FILES[0], revision, extra: 2 }],
    });
    const tab = await openTab();
    tab.write("web.yaml", "edited");
    await settle();
    tab.renameFile("a", "web.yaml", "b.yaml");
    await settle();
    expect(browser.records.get("a")).toMatchObject({
      extra: 1,
      files: [{ name: "b.yaml", text: "edited", extra: 2 }],
    });
  });
});
