/** The commands of the Files panel, Open in Files and `kubarium.files`, against a real cluster. */
import { beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { openInFilesAction } from "../core/actions/open-in-files";
import { contextOf, perform } from "../core/actions/registry";
import { loadFolders, useFolders, writeFile } from "../core/files/folder-store";
import { openObjectInFiles } from "../core/files/open-object";
import { inputOf } from "../core/files/workstation/folder-input";
import { toolCommand } from "../core/manifest-editor/tool-command";
import { closeLayer, getLayer, isLayerOpen } from "../core/navigation/navigation";
import { currentScene, DEFAULT_CONFIG } from "../core/scene/cluster-store";
import { send } from "../core/session/session-transport";
import { startSession } from "../core/session/stage";
import { useUi } from "../core/settings/ui-store";
import { filesApi } from "../panels/files/api";
import { addChart, addFile, promptFileName } from "../panels/files/folder-actions";
import { requireOpenFolder } from "../panels/files/panel-store";
import { skippedText } from "../panels/files/skipped-files";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.mock("../core/files/open-place", () => ({
  usesStorage: false,
  loadPlace: () => ({}),
  savePlace: () => {},
}));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const SETTINGS = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n";
const WEB = { kind: "workload", id: "Deployment/default/web" } as const;

const names = (): string[] => requireOpenFolder().files.map(({ name }) => name);
const activeFile = (): string | undefined => useFolders.getState().activeFile;

async function answer(typed: string): Promise<void> {
  getLayer("prompt")?.submit(typed);
  await new Promise((resolve) => setTimeout(resolve));
}

beforeAll(async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 1, traffic: 0 });
  await send({ t: "pause" });
  await loadFolders();
});
beforeEach(async () => {
  useUi.setState({ toasts: [] });
  await filesApi.open({ "app.yaml": SETTINGS });
});

describe("a new file", () => {
  it.each([
    ["shop", "shop.yaml"],
    ["base/shop", "base/shop.yaml"],
    ["notes.txt", "notes.txt"],
    ["Dockerfile", "Dockerfile"],
    ["api/Makefile", "api/Makefile"],
  ])("that is typed as %s opens as %s", async (typed, name) => {
    addFile(requireOpenFolder());
    expect(getLayer("prompt")?.value).toBe("app-2.yaml");
    await answer(typed);
    expect([await filesApi.read(), activeFile()]).toEqual([{ "app.yaml": SETTINGS, [name]: "" }, name]);
  });

  it.each([
    ["app", "app.yaml already exists."],
    ["my app", "Use only letters, digits, dots, hyphens and underscores, and no spaces."],
  ])("is refused as %s, with the reason", async (typed, text) => {
    addFile(requireOpenFolder());
    await answer(typed);
    expect(useUi.getState().toasts).toMatchObject([{ tone: "bad", text }]);
    expect(await filesApi.read()).toEqual({ "app.yaml": SETTINGS });
  });
});

it("renames a file, unless the question is cancelled", async () => {
  promptFileName(requireOpenFolder(), "app.yaml");
  closeLayer("prompt");
  promptFileName(requireOpenFolder(), "app.yaml");
  await answer("settings");
  expect([await filesApi.read(), useUi.getState().toasts]).toEqual([{ "settings.yaml": SETTINGS }, []]);
});

it.each([
  ["in a new folder beside one with text", SETTINGS, false],
  ["in a blank folder", "\n", true],
])("adds a chart %s", (_, text, isSameFolder) => {
  const { id } = requireOpenFolder();
  writeFile(id, "app.yaml", text);
  addChart();
  expect([requireOpenFolder().id === id, activeFile()]).toEqual([isSameFolder, "templates/deployment.yaml"]);
});

it("says that Apply skips a file that kubectl does not read, unless a kustomization may list it", async () => {
  const skipped = (): string[] => {
    const folder = requireOpenFolder();
    return folder.files.filter((file) => skippedText(inputOf(folder), file)).map(({ name }) => name);
  };
  const texts = { "a.yaml": "", "b.yml": "", "c.json": "", "d.txt": "" };
  await filesApi.open(texts);
  expect(skipped()).toEqual(["d.txt"]);
  await filesApi.open({ ...texts, "kustomization.yaml": "" });
  expect(skipped()).toEqual([]);
});

it.each([
  ["kustomize", "patch.yaml", "kubectl apply -k ~/shop"],
  ["kustomize", "prod/patch.yaml", "kubectl apply -k ~/shop/prod"],
  ["helm", "chart/templates/a.yaml", "helm install my-release ~/shop/chart"],
] as const)("names the %s command that reads %s", (tool, file, command) => {
  const files = ["kustomization.yaml", "prod/kustomization.yaml", "chart/Chart.yaml"].map((name) => ({
    name,
    text: "",
  }));
  expect(toolCommand({ tool, file }, files, "~/shop")).toBe(command);
});

describe("Open in Files", () => {
  it("is offered for the user's objects, but not for machines or those of kube-system", () => {
    const pods = Object.entries(currentScene()?.pods ?? {});
    const podIn = (namespace: string) =>
      ({ kind: "pod", id: pods.find(([, pod]) => pod.namespace === namespace)![0] }) as const;
    const entities = [
      WEB,
      { kind: "service", id: "default/web" },
      podIn("default"),
      podIn("kube-system"),
      { kind: "workload", id: "DaemonSet/kube-system/kube-proxy" },
      { kind: "host", id: "worker-1" },
    ] as const;
    const offers = entities.map((entity) => openInFilesAction.shown?.(contextOf(entity)));
    expect(offers).toEqual([true, true, true, false, false, false]);
  });

  it("adds the object without its generated fields", async () => {
    closeLayer("files");
    perform(openInFilesAction, contextOf(WEB));
    await expect.poll(() => isLayerOpen("files")).toBe(true);
    const text = (await filesApi.read())[activeFile() ?? ""];
    expect(text).toMatch(/kind: Deployment\nmetadata:\n {2}name: web\n.*replicas: 3\n/s);
    expect(text).not.toMatch(/uid|resourceVersion|status/);
    expect(names()).toHaveLength(2);
  });

  it("shows the file that already defines the object", async () => {
    await openObjectInFiles(WEB);
    const edited = (await filesApi.read())[activeFile() ?? ""]?.replace("replicas: 3", "replicas: 5") ?? "";
    await filesApi.open({ "app.yaml": SETTINGS, "mine.yaml": edited });
    await openObjectInFiles(WEB);
    expect([names(), activeFile()]).toEqual([["app.yaml", "mine.yaml"], "mine.yaml"]);
  });
});

describe("kubarium.files", () => {
  it("opens a new folder each time, and changes a name that is unsafe in a shell", async () => {
    const count = useFolders.getState().folders.length;
    await filesApi.open({ "my app.yaml": SETTINGS });
    expect(await filesApi.read()).toEqual({ "my-app.yaml": SETTINGS });
    expect(useFolders.getState().folders).toHaveLength(count + 1);
  });

  it("gives an error's file and line, and the exit code of a failed Apply", async () => {
    await filesApi.open({ "a.yaml": SETTINGS, "b.yaml": `${SETTINGS.replace("settings", "b")}dta: {}\n` });
    expect(await filesApi.problems()).toEqual([
      { file: "b.yaml", line: 5, severity: "error", message: expect.stringContaining("dta") },
    ]);
    expect(await filesApi.apply()).toEqual({ code: 1 });
  });

  it("lists a rejection by the cluster at its field, until its object is edited", async () => {
    await filesApi.open({ "a.yaml": `${SETTINGS}  namespace: absent\n` });
    expect(await filesApi.problems()).toEqual([]);
    await filesApi.apply();
    expect(await filesApi.problems()).toEqual([
      { file: "a.yaml", line: 5, severity: "error", message: expect.stringContaining("absent") },
    ]);
    writeFile(requireOpenFolder().id, "a.yaml", SETTINGS);
    expect(await filesApi.problems()).toEqual([]);
  });
});
