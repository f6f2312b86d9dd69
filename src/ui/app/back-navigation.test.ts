import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { setAddress } from "../store/address";
import { useUi } from "../store/ui-store";
import { installBackNavigation } from "./back-navigation";

vi.mock("../store/session-transport", () => ({}));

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
      replaceState: (state: unknown, _: string, href: string) =>
        void (this.entries[this.at] = { state, href }),
      go: (by: number) => this.go(by),
    };
    const window = {
      addEventListener: (name: string, hear: () => void) => this.#listeners.set(name, hear),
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
const open = (): object => {
  const { help, dock } = useUi.getState();
  return { help, dock, at: browser.at };
};

beforeEach(() => {
  useUi.setState(useUi.getInitialState());
  browser = new Browser();
  browser.open();
  end = installBackNavigation();
});
afterEach(() => {
  end();
  vi.unstubAllGlobals();
});

it("closes one layer per Back, then leaves the page", () => {
  useUi.setState({ dock: "kubectl" });
  useUi.setState({ help: true });
  expect(open()).toEqual({ help: true, dock: "kubectl", at: 2 });
  browser.go(-1);
  expect(open()).toEqual({ help: false, dock: "kubectl", at: 1 });
  browser.go(-1);
  expect(open()).toEqual({ help: false, dock: null, at: 0 });
});

it("removes the history entry of a layer closed by its button, and Forward opens nothing", () => {
  useUi.setState({ dock: "kubectl", help: true });
  useUi.setState({ help: false });
  expect(browser.at).toBe(1);
  useUi.setState({ dock: null });
  expect(browser.at).toBe(0);
  browser.go(1);
  expect(open()).toEqual({ help: false, dock: null, at: 0 });
});

it("preserves the URL", () => {
  useUi.setState({ help: true });
  setAddress("http://here/?lesson=1");
  browser.go(-1);
  expect(browser.now.href).toBe("http://here/?lesson=1");
});

it("adds no history entry before user activation", () => {
  browser.userActivation.hasBeenActive = false;
  useUi.setState({ help: true });
  expect(browser.at).toBe(0);
  browser.touch();
  expect(browser.at).toBe(1);
});

it("keeps working after a session hash appeared in the URL", () => {
  useUi.setState({ help: true });
  browser.hash = "#s=1";
  useUi.setState({ help: false });
  browser.hash = "";
  useUi.setState({ dock: "kubectl" });
  browser.go(-1);
  expect(open()).toEqual({ help: false, dock: null, at: 0 });
});

it("leaves an embedding page's history alone", () => {
  end();
  browser.open(true);
  end = installBackNavigation();
  useUi.setState({ help: true });
  expect(browser.entries).toHaveLength(1);
});
