import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { setAddress, setQueryParam } from "../../core/navigation/address";
import {
  closeLayer,
  getDockTab,
  isLayerOpen,
  openLayer,
  setDock,
  useNavigation,
} from "../../core/navigation/navigation";
import { INITIAL_NAVIGATION } from "../../core/navigation/reducer";
import { installBackNavigation } from "./browser-history";

interface Entry {
  readonly state: unknown;
  readonly href: string;
}

/** A fake browser history with Back and Forward. */
class Browser {
  entries: Entry[] = [{ state: null, href: "http://here/" }];
  at = 0;
  hash = "";
  readonly #listeners = new Map<string, () => void>();
  readonly userActivation = { hasBeenActive: true };

  get now(): Entry {
    return this.entries[this.at]!;
  }

  open(framed = false): void {
    const now = (): Entry => this.now;
    const hash = (): string => this.hash;
    const location = {
      get hash() {
        return hash();
      },
      get href() {
        return now().href;
      },
    };
    const history = {
      get state() {
        return now().state;
      },
      pushState: (state: unknown) => {
        this.entries = [...this.entries.slice(0, this.at + 1), { state, href: this.now.href }];
        this.at += 1;
      },
      replaceState: (state: unknown, _: string, href: string | URL = this.now.href) =>
        void (this.entries[this.at] = { state, href: String(href) }),
      go: (by: number) => this.go(by),
    };
    const window = {
      addEventListener: (name: string, listener: () => void) => this.#listeners.set(name, listener),
      removeEventListener: (name: string) => this.#listeners.delete(name),
      parent: {},
    };
    if (!framed) window.parent = window;
    for (const [name, value] of Object.entries({ location, history, window, navigator: this }))
      vi.stubGlobal(name, value);
  }

  go(by: number): void {
    this.at += by;
    this.#listeners.get("popstate")?.();
  }

  touch(): void {
    this.userActivation.hasBeenActive = true;
    this.#listeners.get("click")?.();
  }
}

let browser: Browser;
let end: () => void;
const open = () => ({ help: isLayerOpen("help"), dock: getDockTab(), at: browser.at });

beforeEach(() => {
  useNavigation.setState(INITIAL_NAVIGATION);
  browser = new Browser();
  browser.open();
  end = installBackNavigation();
});
afterEach(() => {
  end();
  vi.unstubAllGlobals();
});

it("closes one layer per Back, then leaves the page", () => {
  setDock("kubectl");
  openLayer({ name: "help" });
  expect(open()).toEqual({ help: true, dock: "kubectl", at: 2 });
  browser.go(-1);
  expect(open()).toEqual({ help: false, dock: "kubectl", at: 1 });
  browser.go(-1);
  expect(open()).toEqual({ help: false, dock: null, at: 0 });
});

it("removes the history entry of a layer closed by its button, and Forward opens nothing", () => {
  setDock("kubectl");
  openLayer({ name: "help" });
  closeLayer("help");
  expect(browser.at).toBe(1);
  setDock(null);
  expect(browser.at).toBe(0);
  browser.go(1);
  expect(open()).toEqual({ help: false, dock: null, at: 0 });
});

it("preserves the URL", () => {
  openLayer({ name: "help" });
  setAddress("http://here/?lesson=1");
  browser.go(-1);
  expect(browser.now.href).toBe("http://here/?lesson=1");
});

it("adds no history entry before user activation", () => {
  browser.userActivation.hasBeenActive = false;
  openLayer({ name: "help" });
  expect(browser.at).toBe(0);
  browser.touch();
  expect(browser.at).toBe(1);
});

it("keeps working after a session hash appeared in the URL", () => {
  openLayer({ name: "help" });
  browser.hash = "#s=1";
  closeLayer("help");
  browser.hash = "";
  setDock("kubectl");
  browser.go(-1);
  expect(open()).toEqual({ help: false, dock: null, at: 0 });
});

it("leaves an embedding page's history alone", () => {
  end();
  browser.open(true);
  end = installBackNavigation();
  openLayer({ name: "help" });
  expect(browser.entries).toHaveLength(1);
});

it("keeps the URL when a reloaded page leaves the entry of a layer that is no longer open", () => {
  end();
  browser.entries.push({ state: { kubariumOpen: 1 }, href: "http://here/?lesson=1&step=4" });
  browser.at = 1;
  end = installBackNavigation();
  expect([browser.at, browser.now.href]).toEqual([0, "http://here/?lesson=1&step=4"]);
});

it("never steps back from an entry whose place the browser has lost", () => {
  end();
  browser.entries.push({ state: { kubariumOpen: 1 }, href: "http://here/" });
  browser.at = 1;
  Object.assign(window, { navigation: { currentEntry: { index: -1 } } });
  end = installBackNavigation();
  openLayer({ name: "help" });
  expect(browser.at).toBe(2);
  closeLayer("help");
  expect(browser.at).toBe(1);
});

function refuse(): never {
  throw new DOMException("Attempt to use history more than 100 times per 10 seconds", "SecurityError");
}

it.each([
  ["refuses", refuse],
  ["ignores", () => undefined],
])("catches up after the browser %s changes to its history for a while", (_, limited) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  setAddress("http://here/?slide=1&step=2");
  const spies = [vi.spyOn(history, "replaceState"), vi.spyOn(history, "pushState")];
  for (const spy of spies) spy.mockImplementation(limited);
  setQueryParam("slide", "7");
  setQueryParam("step", null);
  setQueryParam("step", "2");
  openLayer({ name: "help" });
  vi.advanceTimersByTime(30_000);
  for (const spy of spies) spy.mockRestore();
  vi.runAllTimers();
  expect(browser.now.href).toBe("http://here/?slide=7&step=2");
  browser.touch();
  expect(open()).toEqual({ help: true, dock: null, at: 1 });
});
