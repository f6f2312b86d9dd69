/** Browser tabs for tests. Each has its own copy of the store, and all share one fake storage. */
import { afterEach, beforeEach, vi } from "vitest";
import type * as Store from "./folder-store";

class FakeStorage {
  readonly items = new Map<string, string>();
  isFull = false;

  get length(): number {
    return this.items.size;
  }

  key(index: number): string | null {
    return [...this.items.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.items.get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    if (this.isFull) throw new DOMException("full", "QuotaExceededError");
    this.items.set(key, value);
  }

  removeItem(key: string): void {
    this.items.delete(key);
  }
}

interface FakeBrowser {
  records: Map<string, unknown>;
  local: FakeStorage;
  fault: "full" | "unavailable" | undefined;
  writes: number;
  persistRequests: number;
  channels: Set<EventTarget>;
}

const freshBrowser = (): FakeBrowser => ({
  records: new Map(),
  local: new FakeStorage(),
  fault: undefined,
  writes: 0,
  persistRequests: 0,
  channels: new Set(),
});

export const browser = freshBrowser();

class FakeChannel extends EventTarget {
  constructor() {
    super();
    browser.channels.add(this);
  }

  postMessage(data: unknown): void {
    for (const other of browser.channels)
      if (other !== this) setTimeout(() => other.dispatchEvent(new MessageEvent("message", { data })), 1);
  }
}

/** Each access takes a millisecond. That of a closed tab never ends. */
function fakeDatabase(isClosed: () => boolean): object {
  const access = <T>(work: () => T): Promise<T> =>
    new Promise((resolve) => setTimeout(() => isClosed() || resolve(undefined), 1)).then(() => {
      if (browser.fault === "unavailable") throw new DOMException("blocked", "SecurityError");
      return work();
    });
  return {
    storedIds: () => access(() => [...browser.records.keys()]),
    readRecord: (id: string) => access(() => structuredClone(browser.records.get(id))),
    replaceRecord: (id: string, record: object | undefined, isExpected: (stored: unknown) => boolean) =>
      access(() => {
        if (!isExpected(browser.records.get(id))) return false;
        if (record && browser.fault === "full") throw new DOMException("full", "QuotaExceededError");
        browser.writes++;
        if (record) browser.records.set(id, structuredClone(record));
        else browser.records.delete(id);
        return true;
      }),
  };
}

export type Tab = typeof Store & {
  readonly folder: () => Store.Folder;
  readonly texts: () => Record<string, string>;
  readonly names: () => string[];
  readonly toasts: () => string[];
  readonly write: (name: string, text: string) => void;
  /** True if the browser would ask before leaving. */
  readonly warns: () => boolean;
  readonly close: () => void;
};

export const settle = (milliseconds = 2000): Promise<unknown> => vi.advanceTimersByTimeAsync(milliseconds);

export async function openTab(search = ""): Promise<Tab> {
  const events = new EventTarget();
  let isClosed = false;
  vi.resetModules();
  vi.doMock("./folder-database", () => fakeDatabase(() => isClosed));
  vi.doMock("../navigation/navigation", () => ({
    onLayerClosed: vi.fn(),
    useNavigation: { subscribe: vi.fn() },
  }));
  vi.stubGlobal("location", { search });
  vi.stubGlobal("addEventListener", events.addEventListener.bind(events));
  const store = await import("./folder-store");
  const { useUi } = await import("../settings/ui-store");
  await Promise.all([store.loadFolders(), settle(20)]);
  const folder = (): Store.Folder => {
    const open = store.openFolderOf(store.useFolders.getState());
    if (!open) throw new Error("no folder is open");
    return open;
  };
  return {
    ...store,
    folder,
    texts: () => Object.fromEntries(folder().files.map(({ name, text }) => [name, text])),
    names: () => store.useFolders.getState().folders.map(({ name }) => name),
    toasts: () => useUi.getState().toasts.map(({ title, text }) => `${title}: ${text}`),
    write: (name, text) => store.writeFile(folder().id, name, text),
    warns: () => !events.dispatchEvent(new Event("beforeunload", { cancelable: true })),
    close: () => {
      events.dispatchEvent(new Event("pagehide"));
      isClosed = true;
    },
  };
}

export function fakeBrowserForEachTest(): void {
  beforeEach(() => {
    vi.useFakeTimers();
    Object.assign(browser, freshBrowser());
    vi.stubGlobal("localStorage", browser.local);
    vi.stubGlobal("sessionStorage", undefined);
    vi.stubGlobal("BroadcastChannel", FakeChannel);
    vi.stubGlobal("navigator", { storage: { persist: () => browser.persistRequests++ } });
  });
  afterEach(() => {
    vi.clearAllTimers();
    vi.useRealTimers();
  });
}
