/**
 * `window.kubarium`: the page's handle for browser tests, embedders and teachers. Everything it does, a user
 * could do; it only does it without a mouse. All times are virtual microseconds since boot.
 */
import type {
  ApiAnswer,
  Command,
  HistoryAnswer,
  HttpRequestSpec,
  Pace,
  StepKind,
} from "../../worker/protocol/protocol";
import { allCame } from "../components/in-turn";
import { hasSession } from "../store/address";
import { currentScene, useCluster } from "../store/cluster-store";
import { requestApi, run, send } from "../store/session";
import { goBack, lookAtTime } from "../store/time-travel";
import { speakBranches, speakScene } from "./spoken";
import type { SpokenBranches, SpokenScene } from "./spoken";

export interface RunUntilOptions {
  /** Virtual microseconds after which to give up; one hour unless told. */
  readonly limit?: number;
}

export interface Kubarium {
  /** Resolves once a cluster is on the stage: that of the link in the address, if there is one. */
  readonly ready: Promise<void>;
  /** The scene as the page shows it now; a copy whose views must not be changed. */
  scene(): SpokenScene;
  /** Does something to the cluster, as the menus do. */
  run(command: Command): Promise<unknown>;
  /**
   * Runs as fast as it goes until a virtual time, or until `predicate` holds for the scene, and pauses there.
   * Rejects when the predicate did not hold within the limit.
   */
  runUntil(
    until: number | ((scene: SpokenScene) => boolean),
    options?: RunUntilOptions,
  ): Promise<SpokenScene>;
  pause(): Promise<unknown>;
  resume(): Promise<unknown>;
  setPace(pace: Pace): Promise<unknown>;
  /** One kernel event, the next message that matters, or the next decision. */
  step(kind?: StepKind): Promise<unknown>;
  /** A request to the simulated API server as cluster admin; answered in simulated time (so time must run). */
  request(request: HttpRequestSpec): Promise<ApiAnswer>;
  /** Back to just before the last command. */
  undo(): Promise<unknown>;
  /** Back to the moment when the stage opened. */
  restart(): Promise<unknown>;
  /** Seed, configuration and commands, with the hash of everything that happened. */
  history(): Promise<HistoryAnswer>;
  /** The whole session as a text, to be kept: all its futures. */
  save(): Promise<string>;
  /**
   * Another session from such a text, or from a link; the cluster then waits where that was left. Rejects with a
   * sentence when it is none, and nothing has changed.
   */
  open(text: string): Promise<unknown>;
  /** An address that opens this session as it is shown now: moment, branch, selection and camera. */
  link(): Promise<string>;
  /**
   * Shows an earlier instant of the run. Nothing changes by that; but what is done then is done there, and another
   * future begins. The time of now, or a later one, shows the cluster as it stands.
   */
  goTo(time: number): Promise<SpokenScene>;
  /** The futures that the session had; `current` is the one that the cluster is in. */
  branches(): Promise<SpokenBranches>;
}

declare global {
  interface Window {
    kubarium: Kubarium;
  }
}

const FIRST_CHUNK = 100_000;
const LARGEST_CHUNK = 5_000_000;
const DEFAULT_LIMIT = 3_600_000_000;
const FRAME_PATIENCE_MS = 3000;

function scene(): SpokenScene {
  const live = currentScene();
  if (!live) throw new Error("no cluster is on the stage yet: await kubarium.ready");
  return speakScene(live);
}

/** The store follows by frames: waits until it shows this time. */
function shown(time: number): Promise<void> {
  const there = (): boolean => (currentScene()?.time ?? -1) >= time;
  if (there()) return Promise.resolve();
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      stop();
      resolve();
    };
    const stop = useCluster.subscribe(() => there() && end());
    const timer = setTimeout(end, FRAME_PATIENCE_MS);
  });
}

async function runTo(time: number): Promise<SpokenScene> {
  await send({ t: "run-until", time });
  await shown(time);
  return scene();
}

async function runUntil(
  until: number | ((scene: SpokenScene) => boolean),
  { limit = DEFAULT_LIMIT }: RunUntilOptions = {},
): Promise<SpokenScene> {
  if (typeof until === "number") return runTo(until);
  await send({ t: "pause" });
  let now = scene();
  const start = now.time;
  let chunk = FIRST_CHUNK;
  while (!until(now)) {
    const passed = now.time - start;
    if (passed >= limit) throw new Error(`not so within ${limit / 1e6} virtual seconds`);
    now = await runTo(now.time + Math.min(chunk, limit - passed));
    if (passed > 20 * chunk) chunk = Math.min(LARGEST_CHUNK, chunk * 2);
  }
  return now;
}

function goTo(time: number): Promise<SpokenScene> {
  if (!Number.isFinite(time))
    return Promise.reject(new Error(`a time is a number of microseconds, not ${time}`));
  lookAtTime(time);
  return Promise.resolve(scene());
}

/** Few need it, and nobody at once. */
const share = () => import("../keep/share");

const running = new Promise<void>((resolve) => {
  if (useCluster.getState().status === "running") {
    resolve();
    return;
  }
  const stop = useCluster.subscribe(({ status }) => {
    if (status !== "running") return;
    stop();
    resolve();
  });
});

/** Some cluster is on the stage, with all that belongs to it. */
export const begun = running.then(allCame);

async function linkOpened(): Promise<void> {
  await begun;
  if (!hasSession(location.hash)) return;
  // What goes wrong with a link is told on the page, and the first cluster stays.
  await import("../keep/begin").then(({ openFirstAddress }) => openFirstAddress()).catch(() => undefined);
}

const ready = linkOpened();

export const automation: Kubarium = {
  ready,
  scene,
  run,
  runUntil,
  pause: () => send({ t: "pause" }),
  resume: () => send({ t: "play" }),
  setPace: (pace) => send({ t: "pace", pace }),
  // A script waits for its message, however quiet the cluster is.
  step: (kind = "message") => send({ t: "step", kind, patient: true }),
  request: requestApi,
  undo: () => goBack("undo"),
  restart: () => goBack("restart"),
  history: () => send({ t: "history" }),
  save: () => send({ t: "save" }),
  open: (text) => share().then(({ openAny }) => openAny(text)),
  link: () => share().then(({ linkNow }) => linkNow()),
  goTo,
  branches: () => Promise.resolve(speakBranches(useCluster.getState().branches)),
};
