import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { describe, expect, it, onTestFinished } from "vitest";
import { check, cycles, importsOf, violation, zoneOf } from "./boundaries.mjs";

const table = {
  layers: [["a"], ["b", "beside-b"], ["c"]],
  innerLayers: { "src/b": [["upper"], ["lower"]] },
  zones: [
    { path: "src/shared", may: [] },
    { path: "src/machine/kernel", may: ["src/shared"] },
    { path: "src/kubernetes/etcd", may: ["src/machine/kernel"] },
    { path: "src/kubernetes/etcd/client", may: ["src/machine/kernel"] },
    { path: "src/kubernetes/apiserver", may: ["src/kubernetes/etcd/client"], packages: ["yaml", "node:"] },
    { path: "src/testing/harness", may: ["src/machine", "src/kubernetes", "src/testing/harness"] },
    {
      path: "src/app/ui/store",
      may: ["src/shared"],
      types: ["src/machine", "src/kubernetes", "src/testing/harness"],
    },
    { path: "src/app/ui/*", may: ["src/app/ui/store"] },
  ],
  tests: { may: ["src/machine", "src/kubernetes", "src/testing/harness"], packages: ["vitest"] },
  onlyTestsImport: ["src/testing/harness"],
};

describe("importsOf", () => {
  it.each([
    [`import { a } from "./x";`, "./x", false],
    [`import type { A } from "./x";`, "./x", true],
    [`import { type A } from "./x";`, "./x", true],
    [`import { type A, b } from "./x";`, "./x", false],
    [`import "./x.css";`, "./x.css", false],
    [`export { a } from "./x";`, "./x", false],
    [`export type { A } from "./x";`, "./x", true],
    [`const x = await import("./x");`, "./x", false],
    [`type A = import("./x").A;`, "./x", true],
    [`let x: typeof import("./x");`, "./x", true],
  ])("%s", (source, specifier, typeOnly) => {
    const isDynamic = source.includes("await") || undefined;
    expect(importsOf("a.ts", source)).toEqual([{ from: "a.ts", specifier, typeOnly, isDynamic }]);
  });

  it("ignores strings and comments", () => {
    expect(importsOf("a.ts", `// import "./x"\nconst s = 'import "./y"';`)).toEqual([]);
  });
});

describe("zoneOf", () => {
  it.each([
    ["src/kubernetes/etcd/store.ts", "src/kubernetes/etcd"],
    ["src/kubernetes/etcd/client.ts", "src/kubernetes/etcd/client"],
    ["src/kubernetes/etcd/client-pool.ts", "src/kubernetes/etcd"],
    ["src/app/ui/store/store.ts", "src/app/ui/store"],
    ["src/app/ui/stage/stage.tsx", "src/app/ui/stage"],
    ["src/elsewhere/x.ts", undefined],
  ])("%s is in %s", (file, root) => {
    expect(zoneOf(table, file)?.root).toBe(root);
  });
});

describe("violation", () => {
  const of = (from: string, target: string, typeOnly = false) =>
    violation(table, { from, specifier: "./x", typeOnly }, target);
  const pkg = (from: string, specifier: string) => violation(table, { from, specifier, typeOnly: false });

  it.each([
    ["src/machine/kernel/a.ts", "src/machine/kernel/b.ts"],
    ["src/machine/kernel/a.ts", "src/shared/assert.ts"],
    ["src/kubernetes/apiserver/a.ts", "src/kubernetes/etcd/client.ts"],
    ["src/app/ui/stage/a.tsx", "src/app/ui/store/store.ts"],
    ["src/machine/kernel/a.test.ts", "src/testing/harness/cluster.ts"],
  ])("%s may import %s", (from, target) => {
    expect(of(from, target)).toBeUndefined();
  });

  it.each([
    ["src/shared/a.ts", "src/machine/kernel/b.ts", "must not import"],
    ["src/kubernetes/apiserver/a.ts", "src/kubernetes/etcd/store.ts", "must not import"],
    ["src/app/ui/stage/a.tsx", "src/app/ui/inspector/b.tsx", "must not import"],
    ["src/kubernetes/etcd/a.ts", "src/testing/harness/cluster.ts", "for tests only"],
    ["src/elsewhere/a.ts", "src/shared/assert.ts", "belongs to no zone"],
  ])("%s must not import %s", (from, target, why) => {
    expect(of(from, target)).toContain(why);
  });

  it("allows only type imports from the zones listed in `types`", () => {
    expect(of("src/app/ui/store/a.ts", "src/machine/kernel/b.ts", true)).toBeUndefined();
    expect(of("src/app/ui/store/a.ts", "src/machine/kernel/b.ts")).toContain("must not import");
  });

  it("restricts packages to the zones that list them", () => {
    expect(pkg("src/kubernetes/apiserver/a.ts", "yaml")).toBeUndefined();
    expect(pkg("src/kubernetes/apiserver/a.ts", "node:fs")).toBeUndefined();
    expect(pkg("src/machine/kernel/a.ts", "yaml")).toContain(`package "yaml"`);
    expect(pkg("src/machine/kernel/a.test.ts", "vitest")).toBeUndefined();
  });
});

it.each([
  ["cluster/a.ts", "world/istio/images.ts", false],
  ["engine/twin/a.test.ts", "world/istio/images.ts", false],
  ["scene/a.test.ts", "engine/lazy/whole.ts", false],
  ["world/istio/a.ts", "kubernetes/api/types.ts", false],
  ["world/istio/a.ts", "world/redis/images.ts", false],
  ["cli/library/a.ts", "cluster/custom-controller/sandbox.ts", false],
  ["cli/library/a.ts", "cluster/cluster.ts", true],
  ["world/istio/a.ts", "world/kit/api.ts", true],
  ["world/istio/a.ts", "world/envoy/images.ts", true],
])("keeps core and products apart: %s imports %s: %s", (from, to, may) => {
  const ours = JSON.parse(readFileSync(".ci/boundaries.json", "utf8"));
  const edge = { from: `src/${from}`, specifier: "./a", typeOnly: false };
  expect(violation(ours, edge, `src/${to}`) === undefined).toBe(may);
});

it.each([
  ["panels/terminal/a.ts", "core/scene/cluster-store.ts", true],
  ["panels/terminal/a.ts", "panels/inspector/inspector.tsx", false],
  ["panels/terminal/a.ts", "core/navigation/figure-address.ts", false],
  ["core/components/a.tsx", "core/scene/cluster-store.ts", false],
  ["pages/figure/a.tsx", "views/current-view/current-view.tsx", true],
  ["pages/figure/a.tsx", "pages/app-frame/views.tsx", false],
  ["teach/export/frame/a.tsx", "pages/app-frame/views.tsx", false],
])("keeps the page's features apart: %s imports %s: %s", (from, to, may) => {
  const ours = JSON.parse(readFileSync(".ci/boundaries.json", "utf8"));
  const edge = { from: `src/app/ui/${from}`, specifier: "./a", typeOnly: false };
  expect(violation(ours, edge, `src/app/ui/${to}`) === undefined).toBe(may);
});

describe("cycles", () => {
  it("finds a cycle and lists its files", () => {
    const graph = new Map([
      ["a", ["b"]],
      ["b", ["c", "d"]],
      ["c", ["b"]],
      ["d", []],
    ]);
    expect(cycles(graph)).toEqual(["b > c > b"]);
  });

  it("accepts a diamond", () => {
    expect(
      cycles(
        new Map([
          ["a", ["b", "c"]],
          ["b", ["d"]],
          ["c", ["d"]],
          ["d", []],
        ]),
      ),
    ).toEqual([]);
  });
});

describe("layers", () => {
  /** Checks a source tree in which the zones permit every import. */
  function problemsIn(files: Readonly<Record<string, string>>): string[] {
    const before = process.cwd();
    const root = mkdtempSync(path.join(tmpdir(), "boundaries-"));
    onTestFinished(() => {
      process.chdir(before);
      rmSync(root, { recursive: true });
    });
    process.chdir(root);
    const leaves = { "a/leaf.ts": "", "b/leaf.ts": "", "c/leaf.ts": "" };
    for (const [file, source] of Object.entries({ ...leaves, ...files })) {
      mkdirSync(path.dirname(`src/${file}`), { recursive: true });
      writeFileSync(`src/${file}`, source);
    }
    return check({ ...table, zones: [{ path: "src/*", may: ["src"] }] });
  }
  const aImportsB = { "a/main.ts": `import "../b/leaf";` };

  it.each([
    `import { a } from "../a/leaf";`,
    `import type { A } from "../a/leaf";`,
    `export type { A } from "../a/leaf";`,
    `export * from "../a/leaf";`,
    `await import("../a/leaf");`,
    `type A = import("../a/leaf").A;`,
  ])("rejects an upward import: %s", (source) => {
    expect(problemsIn({ ...aImportsB, "b/main.ts": source })).toEqual([
      "src/b/main.ts must not import src/a/leaf.ts: a is not below b",
    ]);
  });

  it("rejects an upward import by a test helper", () => {
    const others = { "b/main.ts": `import "../c/leaf";`, "c/testing/helper.ts": `import "../../a/leaf";` };
    expect(problemsIn({ ...aImportsB, ...others })).toEqual([expect.stringContaining("a is not below c")]);
  });

  it("rejects an import within a layer, and one from an unlisted folder", () => {
    const files = { "beside-b/main.ts": `import "../b/leaf";`, "d/main.ts": `import "../c/leaf";` };
    expect(problemsIn(files)).toEqual([
      expect.stringContaining("b is not below beside-b"),
      expect.stringContaining("c is not below d"),
    ]);
  });

  it("orders the subfolders of a folder", () => {
    const files = {
      "b/upper/main.ts": `import "../lower/leaf"; import "../../c/leaf";`,
      "b/upper/leaf.ts": "",
      "b/lower/main.ts": `import type { A } from "../upper/leaf";`,
      "b/lower/leaf.ts": "",
    };
    expect(problemsIn(files)).toEqual([expect.stringContaining("upper is not below lower")]);
  });

  it("accepts downward imports, and upward ones by test files", () => {
    const others = { "b/main.ts": `import "../c/leaf";`, "c/leaf.test.ts": `import "../a/leaf";` };
    expect(problemsIn({ ...aImportsB, ...others })).toEqual([]);
  });
});
