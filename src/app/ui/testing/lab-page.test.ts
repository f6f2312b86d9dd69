/** A lab's page without a browser: its cluster, folder, results and watched runs. */
import { describe, expect, it, vi } from "vitest";
import type { RunExecutor } from "../../labs/results";
import { runTest } from "../../labs/run-test";
import { findLab } from "../../lessons/units/labs";
import { deleteFolder, openFolderOf, useFolders, writeFile, type Folder } from "../core/files/folder-store";
import { labArchive } from "../core/labs/download-lab";
import { readLabFiles } from "../core/labs/lab-folder";
import { labRecordOf } from "../core/labs/lab-progress";
import { keepOwnLab, readOwnLab, type LoadedLab } from "../core/labs/lab-source";
import { openLab } from "../core/labs/open-lab";
import { restoreLab } from "../core/labs/restore-lab";
import { hideWatchedCause, watchedRunOf, watchRun } from "../core/labs/watched-run";
import { closeLayer, getLayer, isLayerOpen, useNavigation } from "../core/navigation/navigation";
import { navigationOfAddress, queryOf } from "../core/navigation/serialize";
import { autosaveNow, useAutosave } from "../core/persistence/autosave";
import { goBack } from "../core/playback/time-navigation";
import { clearProgress } from "../core/progress/progress-store";
import { currentScene, DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import { useBoard } from "../core/session/board";
import { sandboxHandler } from "../core/session/code-consent";
import { knownHistory } from "../core/session/session-history";
import { leaveStage, startSession, useStage } from "../core/session/stage";
import { run } from "../core/session/session-transport";
import { onWritten } from "../core/session/typing";
import { counterpartOf } from "../learn/labs/counterpart";
import { lacksSetup, useLabCluster } from "../learn/labs/lab-cluster";
import { chooseLab, showLabFiles, testMyFiles, useLab, watchFailure } from "../learn/labs/lab-store";
import { rejectionOf, stopTests, taskStateOf, useLabTests } from "../learn/labs/lab-tests";
import { applyOpenFolder } from "../panels/files/panel-store";

const stored = vi.hoisted(() => vi.fn<() => Promise<undefined>>(() => Promise.resolve(undefined)));

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.mock("../core/persistence/session-locks");
vi.mock("../core/persistence/storage", async (original) => ({
  ...(await original<object>()),
  storeSession: stored,
  listStoredSessions: () => Promise.resolve([]),
}));
vi.mock("../core/files/open-place", () => ({
  usesStorage: false,
  loadPlace: () => ({}),
  savePlace: () => undefined,
}));
vi.mock("../core/labs/worker-executor", () => ({
  labWorkerCount: () => 1,
  warmUpWorkers: () => Promise.resolve(),
  keepWorkersUntil: () => undefined,
  workerExecutor:
    (signal: AbortSignal): RunExecutor =>
    async (request) => {
      await new Promise((resolve) => setTimeout(resolve));
      signal.throwIfAborted();
      return runTest(request);
    },
}));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const POD =
  "apiVersion: v1\nkind: Pod\nmetadata: { name: web }\nspec: { containers: [{ name: a, image: nginx }] }\n";
const SERVICE = "apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec: { ports: [{ port: 80 }] }\n";

function ownLab(title: string, setup: string): LoadedLab {
  const source = [
    ...["---", "format: 1", "kind: lab", `title: ${title}`, "minutes: 5"],
    ...["cluster: { masters: 1, workers: 1, workload: none, traffic: 0 }", "---"],
    ...["```setup", `$ ${setup}`, "```", "```download", "kind needs nothing.", "```"],
    ...["```file web.yaml", "# Start here.", "```"],
    ...["## Run it", "id: run", "```test", "- It runs `kubectl get pod web -o name is pod/web`", "```"],
    ...["## Name it", "id: name", "```test", "send a request from pod client to http://web/"],
    ...["- It answers `request.ok is yes`", "```"],
  ].join("\n");
  const read = readOwnLab({ name: "lab.md", source });
  if ("problems" in read) throw new Error(JSON.stringify(read.problems));
  void keepOwnLab(read);
  return read;
}

const loaded = ownLab("A pod", "kubectl run client --image=busybox:1.36 -- sleep infinity");
const folder = (): Folder => openFolderOf(useFolders.getState())!;
const write = (text: string): void => writeFile(folder().id, "web.yaml", text);
const states = (): string[] =>
  loaded.lab.tasks.map(({ id }) => taskStateOf(useLabTests.getState(), id, folder().files));
const hasClient = (): boolean => Object.values(currentScene()!.pods).some(({ name }) => name === "client");
const until = (condition: () => unknown): Promise<unknown> =>
  vi.waitUntil(condition, { timeout: 30_000, interval: 5 });
const prepared = (key: string): Promise<unknown> =>
  until(() => useLabCluster.getState().prepared?.loaded.key === key);

describe("a lab's page", { shuffle: false }, () => {
  it("opens with the setup, the starter files, and the consent rule of a linked lesson", async () => {
    openLab(loaded.key, "name");
    await prepared(loaded.key);
    expect(hasClient()).toBe(true);
    expect(folder()).toMatchObject({ name: "lab-a-pod", files: loaded.lab.starterFiles });
    expect(queryOf(useNavigation.getState())).toMatchObject({ lab: loaded.key, task: "name", files: "" });
    expect(sandboxHandler.needsConsent()).toBe(true);
    await expect.poll(() => useCluster.getState().clock.pace).toEqual({ mode: "speed", speed: 1 });
  });

  it("holds 256 KiB in its folder", () => {
    write("#".repeat(256 * 1024));
    expect(() => write("ä".repeat(128 * 1024 + 1))).toThrow("256 KiB");
  });

  it("says once that a file is rejected, until it is edited", async () => {
    write(POD.replace("containers", "container"));
    await testMyFiles();
    expect(states()).toEqual(["failed", "failed"]);
    expect(rejectionOf(useLabTests.getState(), folder().files)?.failure?.kind).toBe("submission");
    write(POD);
    expect(rejectionOf(useLabTests.getState(), folder().files)).toBeUndefined();
  });

  it("tests the open task first, also after a restart, and records the verdicts", async () => {
    await Promise.all([testMyFiles(), testMyFiles()]);
    expect(useLabTests.getState().arrived).toEqual(["name", "run"]);
    expect(states()).toEqual(["passed", "failed"]);
    expect(labRecordOf(loaded.key)?.tasks).toMatchObject([{ passed: true }, { passed: false }]);
  });

  it("forgets its results with the progress, and can be tested again", async () => {
    clearProgress();
    expect(states()).toEqual(["untested", "untested"]);
    await testMyFiles();
    expect(states()).toEqual(["passed", "failed"]);
  });

  it("keeps its results through a stopped test and an undone edit", async () => {
    write(`${POD}# More\n`);
    const unsubscribe = useLabTests.subscribe(({ pending }) => pending.size > 0 && queueMicrotask(stopTests));
    await testMyFiles();
    unsubscribe();
    expect(states()).toEqual(["outdated", "outdated"]);
    write(POD);
    expect(states()).toEqual(["passed", "failed"]);
  });

  it("shows a failed request, never saves that run, and returns to the student's cluster", async () => {
    await run({ type: "power-off", host: "worker-1" });
    const own = [...knownHistory()];
    const failed = useLabTests.getState().results.get("name")!.runs[0]!;
    const { files } = folder();
    await Promise.all([
      watchRun(loaded.lab, files, failed),
      watchRun(loaded.lab, files, { ...failed, session: undefined }, { backLabel: "Back" }),
    ]);
    expect(watchedRunOf(useStage.getState())?.backLabel).toBe("Back");
    expect(getLayer("tour")?.trace).toBe(currentScene()?.lastTrace?.id);
    await run({ type: "power-off", host: "master-1" });
    await autosaveNow();
    expect([stored.mock.calls, useAutosave.getState().own]).toEqual([[], null]);
    closeLayer("test-run");
    await leaveStage("test-run");
    expect([knownHistory(), watchedRunOf(useStage.getState())]).toEqual([own, undefined]);
    expect(useNavigation.getState().diagram.view).toBe("traffic");
    expect(lacksSetup(useCluster.getState())).toBe(false);
  });

  it("runs a failure's command in the terminal, and conceals the cause until the return", async () => {
    const failed = useLabTests.getState().results.get("name")!.runs[0]!;
    const written: string[] = [];
    onWritten(({ text }) => written.push(text));
    await watchFailure(loaded.lab, folder().files, failed, { hidesCause: true });
    expect(written).toEqual(["kubectl get services --all-namespaces\n"]);
    expect([isLayerOpen("dock"), isLayerOpen("tour"), useBoard.getState().hidesCause]).toEqual([
      true,
      false,
      true,
    ]);
    const afterPress = (pressed: typeof failed, isHidden: boolean) => {
      hideWatchedCause(pressed, isHidden);
      return useBoard.getState().hidesCause;
    };
    expect(afterPress({ ...failed, task: "other" }, false)).toBe(true);
    expect([afterPress(failed, false), afterPress(failed, true)]).toEqual([false, true]);
    await leaveStage("test-run");
    expect([isLayerOpen("dock"), useBoard.getState().hidesCause]).toEqual([false, false]);
  });

  it("closes Files while failures are watched, and opens it on return", async () => {
    const failed = useLabTests.getState().results.get("name")!.runs[0]!;
    await watchFailure(loaded.lab, folder().files, failed);
    await watchFailure(loaded.lab, folder().files, failed);
    expect(isLayerOpen("files")).toBe(false);
    await leaveStage("test-run");
    expect(isLayerOpen("files")).toBe(true);
  });

  it("applies to the student's cluster while a failure is still opening", async () => {
    const failed = useLabTests.getState().results.get("name")!.runs[0]!;
    const own = knownHistory().length;
    await Promise.all([watchFailure(loaded.lab, folder().files, failed), applyOpenFolder()]);
    expect([watchedRunOf(useStage.getState()), isLayerOpen("files")]).toEqual([undefined, true]);
    expect(knownHistory().length).toBeGreaterThan(own);
  });

  it("runs the setup again after Reset, and notices another cluster", async () => {
    const before = useLabCluster.getState().prepared;
    await goBack("restart");
    await until(() => ![before, undefined].includes(useLabCluster.getState().prepared));
    expect(hasClient()).toBe(true);
    await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 1 });
    expect(lacksSetup(useCluster.getState())).toBe(true);
  });

  it("adds its own manifests and a README to the download", async () => {
    const { files } = await labArchive(loaded, folder());
    expect(files.map(({ name }) => name)).toEqual(["README.md", "files/web.yaml", "setup/1-client-pod.yaml"]);
    expect(files[0]?.text).toMatch(/not on a real cluster.*kind needs nothing.*apply -f setup/s);
  });

  it("reports a failed setup, and keeps each lab's files when labs are switched or left", async () => {
    const broken = ownLab("Broken", "kubectl get nonsense");
    openLab("architecture");
    openLab(broken.key);
    await prepared(broken.key);
    expect(useLabCluster.getState().failure?.kind).toBe("failed");
    expect(useLabTests.getState().results.size).toBe(0);
    deleteFolder(folder().id);
    await showLabFiles(broken);
    expect(folder().files).toEqual(broken.lab.starterFiles);
    closeLayer("lab");
    await until(() => !isLayerOpen("files"));
    expect(await readLabFiles(loaded.key)).toEqual([{ name: "web.yaml", text: POD }]);
  });

  it("says that it lacks a lab", async () => {
    expect(navigationOfAddress("?lab=nonsense", "").layers).toMatchObject([{ name: "lab", key: "nonsense" }]);
    openLab("nonsense");
    await until(() => useLab.getState().isMissing);
  });

  it("loads a lab again that failed to load", async () => {
    vi.spyOn(findLab("architecture")!, "loadFile").mockRejectedValueOnce(new Error("offline"));
    openLab("architecture");
    await until(() => useLab.getState().isMissing);
    chooseLab("architecture");
    await prepared("architecture");
    expect(useLab.getState()).toMatchObject({ isMissing: false, loaded: { key: "architecture" } });
    closeLayer("lab");
  });

  it("restores the files and verdicts that were saved for another version", async () => {
    const { key: id, lab } = ownLab("Revised", "true");
    const files = [{ name: "web.yaml", text: POD }];
    const record = { id, title: lab.title, version: "earlier", tasks: [{ id: "run", passed: true }] };
    await restoreLab({ ...record, files }, "2026-03-02T12:00:00.000Z");
    expect(await readLabFiles(id)).toEqual(files);
    expect(labRecordOf(id)).toMatchObject({ ...record, taskCount: 2 });
  });
});

it("compares a solution with the same objects, in whichever file they are", () => {
  const solution = { name: "service.yaml", text: SERVICE };
  const other = SERVICE.replace("web", "db");
  expect(counterpartOf(solution, [{ name: "all.yaml", text: [POD, other, SERVICE].join("---\n") }])).toBe(
    SERVICE,
  );
  expect(counterpartOf(solution, [{ name: "all.yaml", text: [POD, other].join("---\n") }])).toBe(other);
  expect(counterpartOf(solution, [{ name: "all.yaml", text: POD }])).toBe("");
});
