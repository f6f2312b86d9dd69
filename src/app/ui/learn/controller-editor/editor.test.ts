import { CompletionContext } from "@codemirror/autocomplete";
import { ensureSyntaxTree } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import { IDBFactory } from "fake-indexeddb";
import { afterEach, describe, expect, it, vi } from "vitest";
import { solutionCode, starterCode } from "../../../../engine/controller-tests/exercise-code";
import { EXERCISE_IDS, EXERCISES } from "../../../../engine/controller-tests/exercises";
import { completeApi, javascriptSupport, syntaxErrorLine } from "./javascript";
import { OWN_CODE, OWN_SAMPLES, parseSamples } from "./own";

function stateOf(doc: string): EditorState {
  const state = EditorState.create({ doc, extensions: javascriptSupport() });
  ensureSyntaxTree(state, doc.length, 10_000);
  return state.update({}).state;
}

it.each([
  ["await k8s.", "get"],
  ["await k8s\n  .ge", "get"],
  ['const watch = { owns: ["A", "B"],\n f', "for"],
  ['const watch = { for: "Site",', undefined],
  ['const watch = { owns: ["A", f', undefined],
  ["const watch = {};\nf(a, f", undefined],
])("completes %j with %s first", (doc, first) => {
  expect(completeApi(new CompletionContext(stateOf(doc), doc.length, false))?.options[0]?.label).toBe(first);
});

it("finds a syntax error's line, and none in the built-in code", () => {
  expect(syntaxErrorLine(stateOf("let a;\nlet b = );\n"))).toBe(2);
  for (const code of [OWN_CODE, ...EXERCISE_IDS.flatMap((id) => [starterCode(id), solutionCode(id)])])
    expect(syntaxErrorLine(stateOf(code))).toBeUndefined();
});

it("parses sample manifests, and reports the position of an invalid one", () => {
  expect(parseSamples(`${OWN_SAMPLES}---\n`)).toHaveLength(2);
  expect(() => parseSamples(`${OWN_SAMPLES}---\nkind: Pod`)).toThrow("object 3 needs");
  expect(() => parseSamples("a: 1\nb: }")).toThrow("line 2");
});

it("starts exercise 1 with the objects that its lesson creates", () => {
  const files = import.meta.glob<string>("../../../lessons/60-*.md", {
    query: "?raw",
    import: "default",
    eager: true,
  });
  const documents = Object.values(files)
    .join("")
    .match(/(?<=<<'EOF'\n).*?(?=^EOF)/gms);
  expect(documents?.flatMap(parseSamples)).toEqual([...EXERCISES.site.setup, ...EXERCISES.site.samples]);
});

describe("drafts", () => {
  afterEach(() => vi.unstubAllGlobals());

  function stubStorage(name: string, quota: number): void {
    const items = new Map<string, string>();
    vi.stubGlobal(name, {
      getItem: (key: string) => items.get(key) ?? null,
      removeItem: (key: string) => items.delete(key),
      setItem(key: string, value: string) {
        if (value.length > quota) throw new Error("quota exceeded");
        items.set(key, value);
      },
    });
  }

  function reload() {
    vi.resetModules();
    return import("./drafts");
  }

  it("reloads the newest text while local storage fills up and frees again", async () => {
    stubStorage("localStorage", 10);
    stubStorage("sessionStorage", 100);
    for (const text of ["a", "a much longer text", "b", ""]) {
      (await reload()).saveDraft("site", text);
      const storage = text.length > 1 ? "sessionStorage" : "localStorage";
      expect((await reload()).useDrafts.getState().site).toMatchObject({ text, storage });
    }
  });

  it("restores a draft after local storage was cleared, unless the draft was removed", async () => {
    vi.stubGlobal("indexedDB", new IDBFactory());
    const clearAndReload = async () => {
      stubStorage("localStorage", 100);
      const page = await reload();
      await page.draftsRestored;
      return page;
    };
    stubStorage("localStorage", 100);
    localStorage.setItem("kubarium.controller.own", JSON.stringify(["of an earlier version"]));
    const first = await reload();
    await first.draftsRestored;
    first.saveDraft("site", "mine", ["older"]);
    const second = await clearAndReload();
    expect(second.useDrafts.getState()).toMatchObject({
      site: { text: "mine", backups: ["older"] },
      own: { text: "of an earlier version" },
    });
    await second.removeDraft("site");
    expect((await clearAndReload()).readDraft("site")).toBeUndefined();
  });

  it("backs up each replaced draft, even without storage", async () => {
    stubStorage("localStorage", 0);
    stubStorage("sessionStorage", 0);
    const { replaceDraft, useDrafts } = await reload();
    for (const text of ["first", "starter", "second", "starter", "first"])
      replaceDraft("site", text, ["starter"]);
    expect(useDrafts.getState().site).toEqual({ text: "first", backups: ["second"], storage: "memory" });
  });
});
