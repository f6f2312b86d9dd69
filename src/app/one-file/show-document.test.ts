import { afterEach, expect, it, vi } from "vitest";
import { documentName } from "./show-document";

const ARCHIVE = new Map(["en", "de"].map((lang) => [`?article=storage&lang=${lang}`, ""]));

afterEach(() => void vi.unstubAllGlobals());

it.each([
  ["", null, ["fr", "de-AT"], "de"],
  ["", null, ["en-US", "de"], "en"],
  ["", null, ["fr"], "en"],
  ["", "en", ["de"], "en"],
  ["&lang=en", "de", ["de"], "en"],
])(
  "opens ?article=storage%s with the choice %s in a browser for %j in %s",
  (query, stored, languages, lang) => {
    vi.stubGlobal("localStorage", { getItem: () => stored });
    vi.stubGlobal("navigator", { languages });
    const address = new URL(`file:///kubarium.html?article=storage${query}`);
    expect(documentName(ARCHIVE, address)).toBe(`?article=storage&lang=${lang}`);
  },
);
