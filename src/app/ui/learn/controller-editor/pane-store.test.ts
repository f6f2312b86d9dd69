/** The requests of Test under faults to the workers, and its handling of their responses. The workers are replaced. */
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { beforeEach, expect, it, vi } from "vitest";
import { MAX_SOURCE_BYTES } from "../../../../shared/contracts/controller";
import { clearPassed, openController, useController } from "../../core/navigation/controller";
import { saveDraft } from "./drafts";
import { OWN_CODE } from "./own";
import { openFile, solutionOf, testCode, usePane } from "./pane-store";
import { useTests } from "./tests/store";
import { TestResults } from "./tests/test-results";

interface Batch {
  readonly requests: readonly { readonly test: string }[];
  readonly onResult: (response: unknown) => void;
  readonly timeout: { readonly seconds: number; readonly onTimeout: (request: unknown) => void };
}

const batches = vi.hoisted((): Batch[] => []);

vi.mock("../../../worker/client/scenario-pool", () => ({
  defaultWorkerCount: () => 1,
  runInWorkers(requests: Batch["requests"], options: Omit<Batch, "requests">) {
    batches.push({ requests, ...options });
    return { stop: () => undefined, done: Promise.resolve() };
  },
}));

beforeEach(() => {
  batches.length = 0;
  openController("scheduler");
  openController("site");
  clearPassed();
});

async function startTests(): Promise<Batch | undefined> {
  testCode();
  await vi.waitUntil(() => !usePane.getState().starting, { interval: 1 });
  return batches.at(-1);
}

async function finishTests(failing?: string): Promise<void> {
  const batch = await startTests();
  const success = { key: "reached", values: { changes: 1 } };
  const violation = { key: "crashed", values: { type: "throw", message: "no", line: 1 } };
  for (const { test: id } of batch?.requests ?? []) {
    const result = { id, passed: id !== failing, success, violation, replay: { history: {} } };
    batch?.onResult({ ok: true, value: { result, session: "" } });
  }
}

it("marks an exercise as passed only when the user's own code passes all eight tests", async () => {
  openFile({ type: "solution", text: solutionOf("site") ?? "" });
  await finishTests();
  openFile({ type: "code" });
  saveDraft("site", "// Wrong");
  await finishTests("two-copies");
  expect([useTests.getState().running, useController.getState().passed]).toEqual([false, []]);
  saveDraft("site", "// Right");
  await finishTests();
  expect(useController.getState().passed).toEqual(["site"]);
  expect(batches.map(({ requests }) => requests.length)).toEqual([8, 8, 8]);
  expect(batches.at(-1)?.requests[0]).toMatchObject({ exercise: "site", source: "// Right" });
});

it("counts the passed tests, and offers the next exercise only while all pass with the current code", async () => {
  const shown = (source: string): readonly unknown[] => {
    // Static markup shows a store's initial state.
    const initial = { ...useTests.getInitialState() };
    Object.assign(useTests.getInitialState(), useTests.getState());
    const html = renderToStaticMarkup(createElement(TestResults, { source, onRerun: () => undefined }));
    Object.assign(useTests.getInitialState(), initial);
    const opened = /data-test="([\w-]+)"[^>]*><button[^>]*aria-expanded="true"/.exec(html)?.[1];
    return [/<h2[^>]*>(.*?)</.exec(html)?.[1], opened, html.includes("Next exercise")];
  };
  saveDraft("site", "// Wrong");
  await finishTests("crash");
  expect(shown("// Wrong")).toEqual(["7 of 8 tests pass", "crash", false]);
  saveDraft("site", "// Right");
  await finishTests();
  expect(shown("// Right")).toEqual(["8 of 8 tests pass", undefined, true]);
  expect(shown("// Edited")).toEqual(["8 of 8 tests pass", undefined, false]);
});

it("tests a controller without an exercise on its sample objects", async () => {
  openController("own");
  saveDraft("samples", "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: mine }\n");
  expect((await startTests())?.requests[0]).toEqual({
    t: "test-controller",
    test: "no-faults",
    source: OWN_CODE,
    manifests: [{ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "mine" } }],
  });
});

it("stops a test that is blocked for 30 s", async () => {
  const batch = await startTests();
  expect(batch?.timeout.seconds).toBe(30);
  batch?.timeout.onTimeout({ test: "crash" });
  expect(useTests.getState()).toMatchObject({
    running: false,
    error: { type: "timeout", test: "crash", seconds: 30 },
  });
});

it("refuses more than 64 KB of source", async () => {
  saveDraft("site", "/".repeat(MAX_SOURCE_BYTES + 1));
  expect(await startTests()).toBeUndefined();
  expect(usePane.getState().failure).toBe("The code is 65 KB, which exceeds the limit of 64 KB.");
  saveDraft("site", "/".repeat(MAX_SOURCE_BYTES));
  expect(await startTests()).toBeDefined();
});
