/** The store of a student's work, in tabs that share one browser. */
import { IDBFactory, IDBObjectStore } from "fake-indexeddb";
import { createStore, get, set } from "idb-keyval";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { IncidentRecord } from "../../lessons/results/incident-record";
import OLDER_KEYS from "../core/progress/testdata/local-storage.json?raw";

const local = new Map<string, string>();
const store = (key: string, value: unknown) => local.set(`kubarium.${key}`, JSON.stringify(value));
const database = () => createStore("kubarium-progress", "progress");

beforeEach(() => {
  local.clear();
  vi.stubGlobal("indexedDB", new IDBFactory());
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => local.get(key) ?? null,
    setItem: local.set.bind(local),
  });
  // Without messages, each tab writes from an outdated state.
  vi.stubGlobal("BroadcastChannel", undefined);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

async function openTab(waits = true) {
  const events = new EventTarget();
  vi.resetModules();
  vi.stubGlobal("addEventListener", events.addEventListener.bind(events));
  const tab = {
    ...(await import("../core/progress/progress-store")),
    ...(await import("../core/incidents/incident-progress")),
    ...(await import("../core/labs/lab-progress")),
    ...(await import("../learn/lessons/progress")),
  };
  if (waits) await tab.progressLoaded;
  return {
    ...tab,
    state: tab.useProgress.getState,
    close: () => events.dispatchEvent(new Event("pagehide")),
  };
}

const reloaded = async () => (await openTab()).state();

const incident = (commands: number, more?: Partial<IncidentRecord>): IncidentRecord => ({
  catalog: "",
  number: 7,
  version: "1",
  fault: "first",
  topic: "storage",
  started: "2026-03-01T12:00:00Z",
  hints: 0,
  run: { entries: Array.from({ length: commands }, (_, at) => ({ at })) },
  ...more,
});
const LAB = { id: "lab", lab: { title: "A", version: "1", tasks: [{ id: "a" }, { id: "b" }] }, files: [] };

describe("the keys of older versions", () => {
  function fill(): void {
    for (const [key, text] of Object.entries<string>(JSON.parse(OLDER_KEYS))) local.set(key, text);
  }

  it("open whole, stay in place, and are not needed afterwards", async () => {
    fill();
    const before = new Map(local);
    const { state } = await openTab();
    const older = (key: string) => JSON.parse(before.get(`kubarium.${key}`)!);
    const { records, assignment, course } = older("progress");
    const whole = {
      records,
      assignment,
      course,
      done: older("lessons"),
      place: older("lesson"),
      labs: older("labs").records,
      incidents: older("incidents").records,
      assigned: new Map(Object.entries(older("incidents").assigned)),
      read: older("course").read,
      latest: older("course").latest,
      drawn: new Map(Object.entries(older("course").drawn)),
    };
    expect(state()).toMatchObject(whole);
    expect(Object.fromEntries(local)).toMatchObject(Object.fromEntries(before));
    local.clear();
    expect(await reloaded()).toMatchObject(whole);
  });

  it("are deleted with the progress, also if another tab has read them", async () => {
    const empty = await reloaded();
    fill();
    const [one, other] = [await openTab(), await openTab()];
    one.clearProgress();
    await one.syncProgress();
    await other.syncProgress();
    expect(await reloaded()).toEqual(empty);
    expect(local.get("kubarium.incidents")).toBe("null");
  });

  it("of format 1 count the steps before the position as solved", async () => {
    store("lessons", ["42-masters-and-workers", "mine"]);
    store("lesson", { id: "44-etcd", title: "An old title", step: 1 });
    expect(await reloaded()).toMatchObject({
      done: ["42-masters-and-workers", "mine"],
      place: { id: "44-etcd", step: 1 },
      records: { "44-etcd": { steps: [{ solved: true }] } },
    });
  });

  it("lose only what is damaged", async () => {
    local.set("kubarium.lessons", "{");
    store("progress", { format: 2, records: { a: { steps: [1] }, b: { steps: [] } } });
    store("course", { format: 1, read: 7, latest: {}, drawn: [1] });
    const { done, records, read, latest } = await reloaded();
    expect([done, records, read, latest]).toEqual([[], { b: { steps: [] } }, [], ""]);
  });

  it("are imported once, below the work that the record already has", async () => {
    const tab = await openTab();
    tab.saveLessonPosition(null);
    tab.saveIncidentRecord(incident(5));
    await tab.syncProgress();
    store("lessons", ["older"]);
    store("lesson", { id: "old", title: "", step: 0 });
    store("incidents", { format: 1, records: [incident(2)] });
    const merged = { done: ["older"], place: null, incidents: [incident(5)] };
    expect(await reloaded()).toMatchObject(merged);
    store("lessons", ["later"]);
    expect(await reloaded()).toMatchObject(merged);
  });

  it.each([
    [{ "done/older": "1,2" }, []],
    [{}, ["older"]],
  ])("are imported into a record with the hashes %j only if it has none", async (imported, done) => {
    await set("progress", { format: 1, entries: [], imported }, database());
    store("lessons", ["older"]);
    expect((await reloaded()).done).toEqual(done);
  });
});

it("asks for persistent storage once there is work, and not for a visit", async () => {
  const persist = vi.fn();
  vi.stubGlobal("navigator", { storage: { persist } });
  const tab = await openTab();
  tab.saveLessonPosition({ id: "one", title: "", step: 0 });
  await tab.syncProgress();
  expect(persist).not.toHaveBeenCalled();
  tab.markLessonsDone("one");
  await tab.syncProgress();
  expect(persist).toHaveBeenCalledOnce();
});

describe("two tabs", () => {
  it("keep each other's steps, verdicts, hints and incidents", async () => {
    const tabs = [await openTab(), await openTab()];
    for (const [at, tab] of tabs.entries()) {
      tab.recordStep("one", at, { type: "solved", stepCount: 3 });
      tab.markLessonsDone(`lesson-${at}`);
      tab.recordVerdicts(LAB, [{ id: LAB.lab.tasks[at]!.id, passed: true }]);
      tab.recordHints("lab", "a", 2 - at);
      tab.saveIncidentRecord(incident(1, { number: 1 + at }));
    }
    await Promise.all(tabs.map((tab) => tab.syncProgress()));
    expect(await reloaded()).toMatchObject({
      done: ["lesson-0", "lesson-1"],
      records: { one: { steps: [{ solved: true }, { solved: true }] } },
      labs: [{ tasks: { length: 2 } }],
      hints: new Map([["lab/a", 2]]),
      incidents: [{ number: 1 }, { number: 2 }],
    });
  });

  it("each keep the homework that they show", async () => {
    const tabs = [await openTab(), await openTab()];
    for (const [at, tab] of tabs.entries()) tab.saveAssignment([`lesson-${at}`]);
    for (const tab of [...tabs, ...tabs]) await tab.syncProgress();
    expect(tabs.map((tab) => tab.state().assignment)).toEqual([["lesson-0"], ["lesson-1"]]);
    tabs[1]!.clearProgress();
    for (const tab of tabs.toReversed()) await tab.syncProgress();
    expect(tabs[0]!.state().assignment).toEqual([]);
  });
});

describe("an incident's record", () => {
  it.each([
    ["that has passed", incident(3, { passed: true }), incident(0)],
    ["that the writer has not seen", incident(3), incident(0, { started: "2026-03-02T12:00:00Z" })],
    ["whose number now has another fault", incident(3, { passed: true }), incident(0, { fault: "second" })],
  ])("%s is not replaced by an empty one", async (_, stored, empty) => {
    const tab = await openTab();
    for (const record of [stored, empty]) {
      tab.saveIncidentRecord(record);
      await tab.syncProgress();
    }
    expect((await openTab()).incidentRecordOf({ catalog: "", number: 7 })).toEqual(stored);
  });

  it("can start over before it has passed", async () => {
    const tab = await openTab();
    for (const commands of [3, 0]) {
      tab.saveIncidentRecord(incident(commands));
      await tab.syncProgress();
    }
    expect((await reloaded()).incidents).toEqual([incident(0)]);
  });
});

describe("failing storage", () => {
  it("keeps the number of a passed incident in the homework", async () => {
    vi.stubGlobal("indexedDB", undefined);
    const tab = await openTab();
    tab.saveAssignedNumbers("incidents:1:easy:any", [7]);
    tab.saveIncidentRecord(incident(1, { passed: true }));
    tab.saveAssignedNumbers("incidents:1:easy:any", [8]);
    expect([...tab.state().assigned.values()]).toEqual([[7]]);
  });

  it("is reported while it is full, and takes the work once there is space", async () => {
    const tab = await openTab();
    const put = vi.spyOn(IDBObjectStore.prototype, "put").mockImplementation(() => {
      throw new DOMException("", "QuotaExceededError");
    });
    tab.markLessonsDone("one");
    await tab.syncProgress();
    expect(tab.state()).toMatchObject({ done: ["one"], fault: "full" });
    put.mockRestore();
    await tab.syncProgress();
    expect([tab.state().fault, (await reloaded()).done]).toEqual([undefined, ["one"]]);
  });

  it("that never responds delays nothing for long, and leaves the work to the next start", async () => {
    const working = indexedDB;
    store("lessons", ["older"]);
    vi.stubGlobal("indexedDB", { open: () => ({}) });
    vi.useFakeTimers({ toFake: ["setTimeout"] });
    const tab = await openTab(false);
    tab.markLessonsDone("one");
    await Promise.all([tab.progressLoaded, vi.advanceTimersByTimeAsync(5000)]);
    expect(tab.state()).toMatchObject({ done: ["older", "one"], fault: "unavailable" });
    tab.close();
    vi.stubGlobal("indexedDB", working);
    expect((await reloaded()).done).toEqual(["older", "one"]);
    local.clear();
    expect((await reloaded()).done).toEqual(["older", "one"]);
  });
});

describe("the record of another version", () => {
  it("is neither changed nor deleted if its format is later", async () => {
    await set("progress", { format: 2 }, database());
    const tab = await openTab();
    tab.clearProgress();
    tab.markLessonsDone("one");
    await tab.syncProgress();
    expect([tab.state().fault, await get("progress", database())]).toEqual(["other-version", { format: 2 }]);
  });

  it("keeps its unknown members and entries, and reports work that would overwrite one", async () => {
    const entries = [
      ["review/one", 1],
      ["lesson/odd", { steps: "all" }],
    ];
    await set("progress", { format: 1, extra: 1, entries }, database());
    const tab = await openTab();
    tab.recordStep("odd", 0, { type: "shown" });
    tab.markLessonsDone("one");
    await tab.syncProgress();
    expect(tab.state()).toMatchObject({
      records: { odd: { steps: [{ shown: 1 }] } },
      fault: "other-version",
    });
    expect(await get("progress", database())).toMatchObject({
      extra: 1,
      entries: [...entries, ["done/one", true]],
    });
  });
});
