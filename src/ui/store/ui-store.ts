/** What the user chose to see: nothing here changes the cluster. */
import { create } from "zustand";
import type { CaptionView, Verdict } from "../../worker/protocol/protocol";
import type { Entity } from "./entity-mark";
import { recall, remember } from "./remembered";

export type Density = "follow" | "important" | "everything";
export type Theme = "dark" | "light";
export type InspectorTab = "summary" | "yaml" | "events" | "conditions" | "why" | "network";

export type DockTab = "story" | "kubectl" | "gap";

export interface Toast {
  readonly id: number;
  readonly tone: "info" | "bad";
  readonly title: string;
  readonly text: string;
}

export interface MenuRequest {
  readonly entity: Entity;
  readonly x: number;
  readonly y: number;
}

/** What is being explained: its way is lit on the stage. */
export interface Explained {
  /** The chain of causes, the oldest first, or one hop of it. */
  readonly captions: readonly CaptionView[];
  /** Number of the first of them: one hop of a chain keeps its own. */
  readonly first: number;
  /** Why no node takes a pod. */
  readonly verdicts: readonly Verdict[];
}

/** What the middle of the stage shows, and how large, in units that are the same on every screen. */
export interface Camera {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

const asked = new URLSearchParams(typeof location === "undefined" ? "" : location.search);

/** In a frame of somebody else's page: the stage and the time, and a way to the whole page. */
export const embedded = asked.has("embed");

/** Does an address carry a lesson, or what somebody has learned? */
export const hasLesson = (hash: string): boolean => /[#&](?:lesson|done)=/.test(hash);

export interface UiState {
  readonly selected: Entity | null;
  readonly inspecting: boolean;
  readonly tab: InspectorTab;
  /** Show what really happens on the machines, not only what the control plane knows. */
  readonly truth: boolean;
  readonly density: Density;
  readonly legend: boolean;
  readonly help: boolean;
  readonly palette: boolean;
  /** What the dock shows; null: it is closed. */
  readonly dock: DockTab | null;
  /** The gap is drawn from this instant on, with each action since as a mark; null: from the last action. */
  readonly gapFrom: number | null;
  /** A lesson has opened the terminal to show its commands: the focus and the keys of a clicker stay outside. */
  readonly demonstrating: boolean;
  /** As the user has made it, in pixels; null: as it suits the window. */
  readonly dockHeight: number | null;
  /** What the terminal needs for its last answer, in pixels; null before there was one. */
  readonly answerHeight: number | null;
  /** A file is open in the editor, at the right of the stage. */
  readonly editing: boolean;
  /** The browser is open there, and was last asked for this address; "" for none. */
  readonly browser: { readonly url: string } | null;
  /** What the pointer is over elsewhere in the page: it lights up on the stage. */
  readonly pointed: Entity | null;
  readonly explained: Explained | null;
  /** The instant that is looked at to follow an explanation, which stays meanwhile. */
  readonly explainedAt: number | null;
  readonly list: boolean;
  readonly cutting: boolean;
  /** How real clients connect is shown. */
  readonly connect: boolean;
  readonly menu: MenuRequest | null;
  /** For a class: large words, and nothing on the screen that is not needed. */
  readonly present: boolean;
  /** All eyes on the teacher. */
  readonly blackout: boolean;
  /** A light follows the pointer. */
  readonly spotlight: boolean;
  readonly theme: Theme;
  /** Letters, digits and signs mean something without Ctrl. */
  readonly singleKeys: boolean;
  readonly toasts: readonly Toast[];
  /** The user moved the camera: it stays where it is until they give it back. */
  readonly ownsCamera: boolean;
  /** Where the user has left the camera. */
  readonly camera: Camera | null;
  /** Another future that stands beside this one, by its number. */
  readonly comparing: number | null;
  /** What may happen next stands in the place of the stage. */
  readonly wondering: boolean;
  /** What can be kept and sent is shown. */
  readonly sharing: boolean;
  /** The files of a whole cluster are being read. */
  readonly reading: boolean;
  /** Lessons stand beside the stage. */
  readonly learning: boolean;
  /** In an incident: the terminal has the place of the stage, and nothing tells what was done to the cluster. */
  readonly stageHidden: boolean;
  /** The file of a lesson that somebody brought, until it is opened. */
  readonly lesson: { readonly name: string; readonly content: string } | null;
}

const TOASTS_SHOWN = 3;

const initialTheme = (): Theme =>
  typeof document !== "undefined" && document.documentElement.dataset["theme"] === "light" ? "light" : "dark";

export const useUi = create<UiState>()(() => ({
  selected: null,
  inspecting: false,
  tab: "summary",
  truth: true,
  density: "important",
  legend: false,
  help: false,
  palette: false,
  dock: null,
  gapFrom: null,
  demonstrating: false,
  dockHeight: null,
  answerHeight: null,
  editing: false,
  browser: null,
  pointed: null,
  explained: null,
  explainedAt: null,
  list: false,
  cutting: false,
  connect: false,
  menu: null,
  present: asked.get("present") === "1",
  blackout: false,
  spotlight: false,
  theme: initialTheme(),
  singleKeys: recall("keys") !== "off",
  toasts: [],
  ownsCamera: false,
  camera: null,
  comparing: null,
  wondering: false,
  sharing: false,
  reading: false,
  learning: asked.has("lesson") || (typeof location !== "undefined" && hasLesson(location.hash)),
  stageHidden: false,
  lesson: null,
}));

const set = useUi.setState;

export const select = (entity: Entity | null): void => set({ selected: entity });

/** Opens the inspector on something. */
export const inspect = (entity: Entity, tab: InspectorTab = "summary"): void =>
  set({ selected: entity, inspecting: true, tab });

export const openMenu = (entity: Entity, x: number, y: number): void =>
  set({ selected: entity, menu: { entity, x, y } });

/** The user has the camera. `null` while they still move it. */
export const takeCamera = (camera: Camera | null): void => set({ ownsCamera: true, camera });

/** Gives the camera back: the stage then shows everything again. */
export const recentre = (): void => set({ ownsCamera: false, camera: null });

export function setTheme(theme: Theme): void {
  document.documentElement.dataset["theme"] = theme;
  remember("theme", theme);
  set({ theme });
}

export function setSingleKeys(singleKeys: boolean): void {
  remember("keys", singleKeys ? "on" : "off");
  set({ singleKeys });
}

let nextToast = 1;

/**
 * Shows a note; the oldest makes room, and so does one that says the same.
 * @returns what `dismiss` takes it away by
 */
export function toast(tone: Toast["tone"], title: string, text: string): number {
  const added: Toast = { id: nextToast++, tone, title, text };
  set(({ toasts }) => {
    const others = toasts.filter((one) => one.title !== title || one.text !== text);
    return { toasts: [...others, added].slice(-TOASTS_SHOWN) };
  });
  return added.id;
}

export const dismiss = (id: number): void =>
  set((state) => ({ toasts: state.toasts.filter((other) => other.id !== id) }));

/** Opens the workstation's browser; without an address, where it was. */
export const browse = (url = ""): void => useUi.setState({ browser: { url } });

/** Does the editor or the browser stand at the right of the stage? */
export const isNarrowed = ({ editing, browser }: UiState): boolean => editing || browser !== null;
