import { beforeEach, expect, it, vi } from "vitest";
import type { Scene } from "../../scene/types";
import { useCluster } from "../store/cluster-store";
import { keepNow, lineOf, startKeeping, useKeeping } from "./keeper";
import type { Kept } from "./storage";
import { keepUnwritten } from "./unwritten";

const disk = vi.hoisted(() => ({ texts: new Map<string, string>(), full: false, content: "" }));

vi.mock("../store/wire", () => ({ tell: () => Promise.resolve(disk.content) }));
vi.mock("./holding", () => ({ hold: () => Promise.resolve(true), isHeld: () => false, release: () => {} }));
vi.mock("./storage", () => ({
  keptSessions: () => Promise.resolve([]),
  keep: (about: Omit<Kept, "name">, text: string) => {
    if (disk.full) return Promise.reject(new Error("QuotaExceededError"));
    disk.texts.set(about.id, text);
    return Promise.resolve({ ...about, name: "" });
  },
}));

/** Sets the current session to one that has a user action. */
function stand(session: number, content: string, given = 0): void {
  disk.content = content;
  const { clock } = useCluster.getState();
  const marks = [{ at: 1, done: 0, deed: { key: "power-off", values: { host: "worker-1" } } }];
  useCluster.setState({
    status: "running",
    session,
    given,
    folded: { scene: { time: 2, openedAt: 0 } as unknown as Scene } as never,
    clock: { ...clock, done: 1, marks: marks as never },
  });
}

const texts = (): string[] => [...disk.texts.values()];

beforeEach(() => {
  disk.texts.clear();
  disk.full = false;
  useKeeping.setState({ own: null, offered: null, all: [] });
});

it("overwrites only the same session, even after a failed save", async () => {
  stand(1, "first");
  await keepNow();
  stand(1, "first, longer");
  await keepNow();
  expect(texts()).toEqual(["first, longer"]);

  stand(2, "second");
  disk.full = true;
  await keepNow();
  disk.full = false;
  await keepNow();
  expect(texts()).toEqual(["first, longer", "second"]);
});

it("summarizes the actions of all branches, not just the current one", async () => {
  stand(6, "tried");
  const { clock } = useCluster.getState();
  const branch = { id: 1, name: "", deed: null, from: 0, to: 90_000_000 };
  useCluster.setState({
    clock: { ...clock, marks: [] },
    branches: {
      current: 2,
      branches: [branch, { ...branch, id: 2, to: 2 }],
      done: 4,
      last: { key: "power-off", values: { host: "worker-1" } },
    },
  });
  await keepNow();
  const kept = useKeeping.getState().own?.kept;
  expect(kept && lineOf(kept)).toBe("last: power off worker-1 · 4 things done · 2 min");
});

it("does not save a session from a file or link until it is changed", async () => {
  stand(3, "sent", 1);
  await keepNow();
  expect(texts()).toEqual([]);
  stand(3, "sent, and gone on with", 0);
  await keepNow();
  expect(texts()).toHaveLength(1);
});

it("discards a serialized session that arrives after the session was replaced", async () => {
  stand(4, "old");
  const saving = keepNow();
  stand(5, "new");
  await saving;
  await keepNow();
  expect(texts()).toEqual(["new"]);
});

it("saves right after an action, and passes a pending save to the next page load", async () => {
  const local = new Map<string, string>();
  vi.stubGlobal("localStorage", { getItem: local.get.bind(local), setItem: local.set.bind(local) });
  for (const name of ["window", "document"]) vi.stubGlobal(name, new EventTarget());
  vi.useFakeTimers();
  await startKeeping(false);
  const act = async (done: number): Promise<void> => {
    disk.content = `${done} done`;
    useCluster.setState(({ clock }) => ({ clock: { ...clock, done } }));
    await vi.advanceTimersByTimeAsync(0);
  };
  stand(7, "");
  await keepNow();
  await act(2);
  expect(texts()).toEqual(["2 done"]);
  disk.full = true;
  await act(3);
  window.dispatchEvent(new Event("pagehide"));
  disk.full = false;
  await keepUnwritten();
  expect(texts()).toEqual(["3 done"]);
  vi.useRealTimers();
  vi.unstubAllGlobals();
});
