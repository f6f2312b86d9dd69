import { describe, expect, it } from "vitest";
import { FatalProblem } from "./limits";
import { Sandbox } from "./sandbox";

const NOW = Date.UTC(2026, 0, 2, 3, 4, 5);
/** The body starts on line 4. */
const moduleWith = (body: string) =>
  `export const watch = { for: "Pod" };\nconst kept = [];\nexport async function reconcile(key, k8s) {\n${body}\n}`;

function run(source: string, { seed = 7, times = 1 } = {}) {
  const logs: string[] = [];
  const sandbox = new Sandbox({ seed, now: () => NOW * 1000, log: (text) => logs.push(text) });
  try {
    sandbox.load(source);
    const results = Array.from({ length: times }, () =>
      sandbox.finish(sandbox.start({ name: "a" }, ({ args }) => ({ value: args[0] }))),
    );
    return { logs, problem: results.find((result) => !result.ok)?.error };
  } catch (error) {
    if (error instanceof FatalProblem) return { logs, problem: error.problem };
    throw error;
  }
}

const printed = (expression: string, seed?: number) =>
  run(moduleWith(`console.log(${expression})`), { seed }).logs[0];

describe("problems", () => {
  it.each([
    ["const = 1;", "syntax", 4],
    ["\nthrow new Error('no');", "throw", 5],
    ["\nkey.a.b;", "throw", 5],
    ["throw null;", "throw", undefined],
    ["throw { get stack() { throw 1; } };", "throw", undefined],
    ["\n\nwhile (true) {}", "work-limit", 6],
    ["await k8s.get(1);\n\nfor (;;) {}", "work-limit", 6],
    ["let i = 0;\nawait k8s.get(1);\nwhile (i < 3) { kept.length; }", "work-limit", 6],
    ["const a = await k8s.get(1);\nif (!a) return;\nfor (;;);", "work-limit", 6],
    ["for (;;) try { for (;;) kept.pop(); } catch {}", "work-limit", 4],
    ["let i = 0;\nwhile (i < 3) {\n}\nfor (const a of kept);", "work-limit", 5],
    ["for (;;) new Promise(() => { for (;;); });", "work-limit", undefined],
    ["/(a+)+$/.test('a'.repeat(60) + 'b');", "work-limit", 4],
    ["const f = () => f() + 1;\nf();", "stack-limit", 4],
    ["await reconcile(key, k8s);", "stack-limit", 4],
    ["JSON.parse('['.repeat(100000));", "stack-limit", 4],
    ["for (;;) await 0;", "promise-limit", undefined],
    ["const f = () => { Promise.resolve().then(f); }; f();", "promise-limit", 4],
    ["for (;;) try { console.log(1); } catch {}", "log-limit", 4],
    ["for (;;) kept.push({});", "memory-limit", 4],
    ["for (;;) kept.push('x'.repeat(100000));", "memory-limit", 4],
    ["for (;;) kept.push(new Array(1000).fill(0));", "memory-limit", 4],
    ["new ArrayBuffer(1e9);", "memory-limit", 4],
    ["let s = 'x'; for (;;) s += s;", "memory-limit", 4],
    ["kept.push(new ArrayBuffer(9e6));", "memory-limit", undefined],
    ["await new Promise(() => {});", "stuck", undefined],
    [`// ${"ä".repeat(33_000)}`, "source-limit", undefined],
  ])("case %#: reports the type and line", (body, type, line) => {
    expect(run(moduleWith(body)).problem, body.slice(0, 80)).toMatchObject({ type, line });
  });

  it.each([
    ["", "startup", undefined],
    ["\nnull.a;", "startup", 2],
    ["let i;\nfor (;;) i++;", "work-limit", 2],
    ["import fs from 'node:fs';", "syntax", undefined],
  ])("rejects the module %j", (source, type, line) => {
    expect(run(source).problem).toMatchObject({ type, line });
  });

  it.each([
    ["k8s.create(1).spec;", '"await" missing'],
    ["for (const pod of Promise.all([]));", '"await" missing'],
    ["k8s.ownerRef(k8s.create(1));", '"await" missing'],
    ["k8s.remove(1);", "k8s.remove does not exist"],
    ["setTimeout(() => {}, 1);", "requeueAfter"],
  ])("explains the mistake in %s", (body, message) => {
    expect(run(moduleWith(body)).problem?.message).toContain(message);
  });

  const BODY = 'const watch = { for: "Pod" };\nasync function reconcile() {}';
  it.each([
    [`${BODY}\nmodule.exports = { watch, reconcile };`, "not CommonJS", 3],
    [`${BODY}\nexports.reconcile = reconcile;`, "not CommonJS", 3],
    [`const k8s = require("k8s");\n${BODY}`, "cannot load other modules", 1],
    [`import k8s from "k8s";\n${BODY}`, "cannot load other modules", undefined],
    ["export default async function reconcile() {}", "default export", undefined],
    [`${BODY}\nexport default { watch, reconcile };`, "default export", undefined],
    [`\`\`\`js\n${moduleWith("")}\n\`\`\``, "Markdown code fence", 1],
    [`Here it is:\r\n\r\n\`\`\`\r\n${moduleWith("`${key}`;")}\r\n\`\`\``, "Markdown code fence", 3],
    [`${moduleWith("")}\n\`\`\``, "Markdown code fence", 6],
    [moduleWith("k8s.get(“Pod”);"), "“ is a curly quote", 4],
    [moduleWith("k8s.get('Pod’);"), "’ is a curly quote", 4],
    [moduleWith("await k8s.get().catch(() => null);"), "not a promise", 4],
    [moduleWith("await k8s.get({ a: ')' }).catch(() => null);"), "not a promise", 4],
    [
      moduleWith("await k8s\n.list([])\n.then((pods) => {\npods.pop();\n});"),
      "not a promise",
      expect.any(Number),
    ],
    [moduleWith("const pod = k8s.get({});\npod.finally(() => {});"), "not a promise", 5],
  ])("names the cause of the error in %j", (source, message, line) => {
    expect(run(source).problem).toMatchObject({ message: expect.stringContaining(message), line });
  });

  it.each([
    ["/*\n```\n*/ const = 1;", "SyntaxError: variable name expected"],
    ['const = "“a”"; // it’s', "SyntaxError: variable name expected"],
    ["k8s.get({}).sort();", "TypeError: not a function"],
    ["if (!key) k8s.get({}).catch(() => {});\nkey.a();", "TypeError: not a function"],
  ])("adds no unrelated hint to the error in %j", (body, message) => {
    expect(run(moduleWith(body)).problem?.message).toBe(message);
  });

  it.each([
    [5.8e6, "for (let i = 0; i < 1e5; i++) { const a = {}; a.a = a; }"],
    [7e6, "for (let i = 0; i < 100; i++) { const a = { big: new ArrayBuffer(7e5) }; a.a = a; }"],
    [
      7e6,
      "for (let i = 0; i < 100; i++) { const a = { big: new ArrayBuffer(1e5) }; a.a = a; await k8s.get(1); }",
    ],
  ])("does not count cyclic garbage beside %d live bytes: %s", (bytes, loop) => {
    const body = `kept[0] ??= new ArrayBuffer(${bytes}); ${loop}`;
    expect(run(moduleWith(body), { times: 3 }).problem).toBeUndefined();
  });

  it("logs a rejection only if nothing handles it", () => {
    const body = "Promise.reject(new Error('a')).catch(() => {}); Promise.reject(new Error('b'));";
    expect(run(moduleWith(body)).logs).toEqual([expect.stringMatching(/^Unhandled error.*Error: b$/)]);
  });

  it("frees the values of each reconcile", () => {
    const body = "const big = new ArrayBuffer(2e5); Promise.reject({ big }); throw { big };";
    expect(run(moduleWith(body), { times: 100 }).problem?.type).toBe("throw");
  });
});

describe("isolation", () => {
  it("has no network, storage, timers or page", () => {
    const names =
      "fetch XMLHttpRequest WebSocket indexedDB self window process require setTimeout WebAssembly std os";
    expect(printed(`"${names}".split(" ").filter((name) => name in globalThis)`)).toBe("[]");
  });

  it("takes the time from the host, in UTC", () => {
    expect(printed("Date.now(), new Date().getHours(), performance.now()")).toBe(`${NOW} 3 0`);
  });

  it("takes random numbers from the seed", () => {
    expect(printed("Math.random()", 10)).toBe(printed("Math.random()", 10));
    expect(printed("Math.random()", 10)).not.toBe(printed("Math.random()", 20));
  });

  it("passes any text in and out, and escapes control characters in the log", () => {
    expect(printed(String.raw`await k8s.get("ä🙂\0\x1b[2J"), new Set([1])`)).toBe(
      String.raw`ä🙂\x00\x1b[2J [1]`,
    );
  });
});
