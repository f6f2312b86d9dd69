/** Opening a named session or a link shows what was saved or requested. */
import { expect, it, vi } from "vitest";
import { autosaveNow, openSavedSession, rename, useAutosave } from "../core/persistence/autosave";
import { readLink, fragmentOf } from "../core/persistence/link";
import { openInitialUrl } from "../core/persistence/startup";
import { loadStoredSession } from "../core/persistence/storage";
import { currentScene, DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import { getLayer, useNavigation } from "../core/navigation/navigation";
import { startSession } from "../core/session/stage";
import { run, send } from "../core/session/session-transport";
import { goBack } from "../core/playback/time-navigation";

type Store = Map<string, unknown>;

const address = vi.hoisted(() => {
  const url = new URL("http://here/?inside=worker-1/kubelet&view=objects/kube-system");
  vi.stubGlobal("location", url);
  return url;
});
vi.mock("idb-keyval", () => ({
  createStore: () => new Map(),
  entries: async (store: Store) => [...store],
  keys: async (store: Store) => [...store.keys()],
  get: async (key: string, store: Store) => store.get(key),
  set: async (key: string, value: unknown, store: Store) => store.set(key, value),
  update: async (key: string, change: (old: unknown) => unknown, store: Store) =>
    store.set(key, change(store.get(key))),
}));
vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({
  joinBridge: () => Promise.resolve(),
  offersBridge: () => false,
  takeTwin: () => Promise.resolve(),
}));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("navigator", {});
vi.stubGlobal("history", {
  state: null,
  replaceState: (_: null, __: string, to: URL) => (location.href = to.href),
});

const NO_VIEW = { at: undefined, selected: null, camera: null };
const names = (): string[] => useAutosave.getState().all.map(({ name }) => name);

it("opens a link with the views that its query requests", async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 1, workload: "none" });
  address.hash = await fragmentOf(await send({ t: "save" }), NO_VIEW);
  const { hash } = address;
  expect(await openInitialUrl()).toBe(true);
  expect(getLayer("inside")?.place).toMatchObject({ host: "worker-1" });
  expect(useNavigation.getState().diagram).toEqual(useNavigation.getInitialState().diagram);
  const { view } = await readLink(`${hash}?inside=pod/default/web`);
  expect(view.inside?.pod).toEqual({ namespace: "default", name: "web" });
});

it("freezes a session when it is named, and continues in a copy", async () => {
  await run({ type: "power-off", host: "worker-1" });
  await autosaveNow();
  const [unnamed] = useAutosave.getState().all;
  await rename(unnamed!, "dead worker");
  const [named] = useAutosave.getState().all;
  const text = await loadStoredSession(named!.id);
  await autosaveNow();
  expect(names()).toEqual(["dead worker"]);

  await goBack("restart");
  await autosaveNow();
  await autosaveNow();
  expect(names().toSorted()).toEqual(["", "dead worker"]);

  openSavedSession(named!);
  await vi.waitFor(() => expect(useAutosave.getState().own?.kept.id).toBe(named!.id), 10_000);
  expect(useAutosave.getState().own?.session).toBe(useCluster.getState().session);
  expect(currentScene()?.hosts["worker-1"]?.powered).toBe(false);
  await autosaveNow();
  expect(names()).toHaveLength(2);
  await run({ type: "power-on", host: "worker-1" });
  await autosaveNow();
  expect(names().toSorted()).toEqual(["", "", "dead worker"]);
  expect(await loadStoredSession(named!.id)).toBe(text);
});
