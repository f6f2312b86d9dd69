import { beforeEach, expect, it, vi } from "vitest";
import {
  deleteStoredSession,
  storeSession,
  listStoredSessions,
  rename,
  loadStoredSession,
  unusedSessions,
} from "./storage";

type Store = Map<string, unknown>;

const disk = vi.hoisted(() => ({
  about: new Map<string, unknown>(),
  texts: new Map<string, unknown>(),
  /** Limit on the total characters stored. */
  quota: Infinity,
}));

vi.mock("./session-locks", () => ({ isSessionLocked: async (id: string) => id === "open" }));
vi.mock("idb-keyval", () => ({
  createStore: (_: string, name: "about" | "texts") => disk[name],
  entries: async (store: Store) => [...store],
  keys: async (store: Store) => [...store.keys()],
  get: async (key: string, store: Store) => store.get(key),
  del: async (key: string, store: Store) => store.delete(key),
  update: async (key: string, change: (old: unknown) => unknown, store: Store) =>
    store.set(key, change(store.get(key))),
  set: async (key: string, value: unknown, store: Store) => {
    if (store === disk.texts && [...new Map(store).set(key, value).values()].join("").length > disk.quota)
      throw new DOMException("full", "QuotaExceededError");
    store.set(key, value);
  },
}));
const persist = vi.fn(async () => true);
vi.stubGlobal("navigator", { storage: { persist } });

let saved = 0;
const save = (id: string, size = 10): Promise<unknown> =>
  storeSession({ id, saved: ++saved, span: 0, actions: 1 }, "x".repeat(size));
const ids = async (): Promise<string[]> => (await listStoredSessions()).map(({ id }) => id);

beforeEach(() => {
  disk.about.clear();
  disk.texts.clear();
  disk.quota = Infinity;
  persist.mockClear();
});

it("ignores renaming a session that another tab deleted", async () => {
  await save("a");
  await deleteStoredSession("a");
  await rename("a", "mine");
  expect(disk.about.size).toBe(0);
});

it.each([undefined, null, "text", { name: "half" }])("skips the corrupt entry %j", async (broken) => {
  await save("a");
  disk.about.set("broken", broken);
  await save("b");
  expect(await ids()).toEqual(["b", "a"]);
});

it("requests persistent storage once a session is named", async () => {
  await save("a");
  expect(persist).not.toHaveBeenCalled();
  await rename("a", "mine");
  expect(persist).toHaveBeenCalled();
});

it("evicts no session, however many there are, and also if the store is full", async () => {
  for (let i = 0; i < 30; i++) await save(`${i}`);
  disk.quota = 305;
  await expect(save("new")).rejects.toThrow("full");
  expect(await ids()).toHaveLength(30);
  expect(await loadStoredSession("0")).toHaveLength(10);
});

it("lists only unnamed, unopened sessions as unused", async () => {
  for (const id of ["named", "open", "a", "b"]) await save(id);
  await rename("named", "mine");
  expect(await unusedSessions()).toMatchObject([{ id: "b" }, { id: "a" }]);
});

it("stores a later save of a named session as an unnamed copy", async () => {
  await save("a", 10);
  await rename("a", "mine");
  await save("a", 20);
  const [copy, named] = await listStoredSessions();
  expect([copy?.name, named?.name]).toEqual(["", "mine"]);
  expect(await loadStoredSession("a")).toHaveLength(10);
  expect(await loadStoredSession(copy?.id ?? "")).toHaveLength(20);
});

it("neither deletes nor overwrites the sessions of a later version", async () => {
  const about = { name: "", saved: 0, span: 0, actions: 1 };
  const later = '{"format":"kubarium session","version":99}';
  disk.about.set("text", { ...about, id: "text" }).set("entry", { ...about, id: "entry", format: 2 });
  disk.texts.set("text", later).set("entry", "other");
  expect(await unusedSessions()).toEqual([]);
  for (const id of ["text", "entry"]) await save(id);
  expect(Object.fromEntries(disk.texts)).toMatchObject({ text: later, entry: "other" });
  expect(disk.texts.size).toBe(4);
});

it("keeps the unknown members of a session's entry", async () => {
  disk.about.set("a", { id: "a", name: "", saved: 0, span: 0, actions: 0, extra: 1 });
  await save("a");
  expect(disk.about.get("a")).toMatchObject({ actions: 1, extra: 1 });
});
