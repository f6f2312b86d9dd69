import { beforeEach, describe, expect, it, vi } from "vitest";
import { text } from "../../../i18n/text";
import { initLanguage, chooseLanguage, useLanguage } from "./language";

const page = { lang: "en", dataset: {} };
let kept: Record<string, string> = {};
const storage = {
  getItem: (key: string) => kept[key] ?? null,
  setItem: (key: string, value: string) => void (kept[key] = value),
};

function open(address: string, stored?: string, languages: readonly string[] = ["en-US"]): void {
  kept = stored === undefined ? {} : { "kubarium.language": stored };
  const url = new URL(address, "http://localhost");
  vi.stubGlobal("location", url);
  vi.stubGlobal("navigator", { languages });
  vi.stubGlobal("history", {
    state: null,
    replaceState: (_: null, __: string, to: URL) => (url.href = to.href),
  });
  vi.stubGlobal("localStorage", storage);
}

describe("the language of the page", () => {
  beforeEach(async () => {
    vi.stubGlobal("document", { documentElement: page });
    open("/?lang=en");
    await initLanguage();
  });

  it.each([
    ["/", undefined, "en"],
    ["/", "de", "de"],
    ["/?lang=de", undefined, "de"],
    ["/?lang=en", "de", "en"],
    ["/?lang=xx", "de", "de"],
    ["/?lang=toString", "constructor", "en"],
  ])("for URL %s with stored choice %s is %s", async (address, stored, language) => {
    open(address, stored);
    await initLanguage();
    expect([useLanguage.getState().language, page.lang]).toEqual([language, language]);
  });

  it.each([
    ["/", undefined, ["de-AT"], "de"],
    ["/", undefined, ["fr-CH", "de", "en"], "de"],
    ["/", undefined, ["en-GB", "de"], "en"],
    ["/", undefined, ["fr", "den"], "en"],
    ["/", undefined, [], "en"],
    ["/?lang=xx", undefined, ["de"], "de"],
    ["/?lang=en", undefined, ["de"], "en"],
    ["/", "en", ["de"], "en"],
  ])(
    "for URL %s with stored choice %s in a browser for %j is %s",
    async (address, stored, tags, language) => {
      open(address, stored, tags);
      await initLanguage();
      expect([useLanguage.getState().language, page.lang]).toEqual([language, language]);
      expect(kept["kubarium.language"]).toBe(stored);
    },
  );

  it("is English for a figure without lang, whatever the browser prefers", async () => {
    open("/?figure", undefined, ["de"]);
    vi.resetModules();
    const figure = await import("./language");
    await figure.initLanguage();
    expect([figure.useLanguage.getState().language, page.lang]).toEqual(["en", "en"]);
  });

  it("is stored when chosen, and removed from the URL", async () => {
    open("/?lang=en&theme=dark");
    chooseLanguage("de");
    await expect.poll(() => kept).toEqual({ "kubarium.language": "de" });
    expect([text.help.title, location.search]).toEqual(["Hilfe", "?theme=dark"]);
  });

  it("can be chosen when storage is blocked", async () => {
    open("/");
    const forbidden = (): never => {
      throw new Error("forbidden");
    };
    vi.stubGlobal("localStorage", { getItem: forbidden, setItem: forbidden });
    await initLanguage();
    chooseLanguage("de");
    await expect.poll(() => text.help.title).toBe("Hilfe");
  });
});
