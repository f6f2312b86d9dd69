/** UI state. Nothing here changes the cluster. */
import { create } from "zustand";
import type { CaptionView, Verdict } from "../../worker/protocol/protocol";
import type { Entity } from "./entity-mark";
import { loadPreference, savePreference } from "./preferences";

export const DENSITIES = ["follow", "important", "everything"] as const;
export type Density = (typeof DENSITIES)[number];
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

/** The subjects and actors to highlight: those of a caption, or of a tour's stop, which has no key. */
export type Highlighted =
  | CaptionView
  | (Pick<CaptionView, "about" | "path" | "wrote" | "compared"> & { readonly key?: undefined });

/** The current explanation, whose path is highlighted on the stage. */
export interface Explained {
  /** The chain of causes, the oldest first, or one hop of it. */
  readonly captions: readonly Highlighted[];
  /** Number of the first caption. A single hop keeps its number from the chain. */
  readonly first: number;
  /** The scheduler's reason for rejecting each node. */
  readonly verdicts: readonly Verdict[];
}

/** Centre and zoom of the viewport, in screen-independent units. */
export interface Camera {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

const params = new URLSearchParams(typeof location === "undefined" ? "" : location.search);

/** Embedded mode shows only the stage, the time controls and a link to the full page. */
export const embedded = params.has("embed");

/** True if a URL fragment contains a lesson or learning progress. */
export const hasLesson = (hash: string): boolean => /[#&](?:lesson|done)=/.test(hash);

export interface UiState {
  readonly selected: Entity | null;
  readonly inspecting: boolean;
  readonly tab: InspectorTab;
  /** Show what really happens on the machines, not only what the control plane knows. */
  readonly truth: boolean;
  /** Draws, counts and narrates system pods like any others. */
  readonly systemPods: boolean;
  readonly density: Density;
  readonly legend: boolean;
  readonly help: boolean;
  readonly palette: boolean;
  /** The open dock tab; null if the dock is closed. */
  readonly dock: DockTab | null;
  /** Start of the gap chart, with later actions as marks; null starts at the last action. */
  readonly gapFrom: number | null;
  /** A lesson has opened the terminal to show commands. The terminal takes neither focus nor clicker keys. */
  readonly demonstrating: boolean;
  /** User-set height in pixels; null for automatic. */
  readonly dockHeight: number | null;
  /** Height in pixels of the last command's output; null before the first. */
  readonly answerHeight: number | null;
  /** A file is open in the editor, at the right of the stage. */
  readonly editing: boolean;
  /** The open browser panel and its last requested URL ("" for none). */
  readonly browser: { readonly url: string } | null;
  /** The entity hovered elsewhere on the page, which the stage highlights. */
  readonly pointed: Entity | null;
  readonly explained: Explained | null;
  /** The past instant viewed while following an explanation, which is not refreshed meanwhile. */
  readonly explainedAt: number | null;
  readonly list: boolean;
  readonly cutting: boolean;
  /** Shows the connection instructions for real clients. */
  readonly connect: boolean;
  /** Shows the form for a new cluster. */
  readonly newCluster: boolean;
  readonly menu: MenuRequest | null;
  /** Presentation mode: large text and minimal controls. */
  readonly present: boolean;
  /** Blanks the screen. */
  readonly blackout: boolean;
  /** A light follows the pointer. */
  readonly spotlight: boolean;
  readonly theme: Theme;
  /** Enables shortcuts without modifier keys. */
  readonly singleKeys: boolean;
  readonly toasts: readonly Toast[];
  /** The user has moved the camera, so it stays put until recentred. */
  readonly ownsCamera: boolean;
  /** The camera position set by the user. */
  readonly camera: Camera | null;
  /** Id of the branch shown for comparison. */
  readonly comparing: number | null;
  /** "What if" is shown in place of the stage. */
  readonly wondering: boolean;
  /** Shows the options for saving and sharing. */
  readonly sharing: boolean;
  /** A cluster dump is being imported. */
  readonly reading: boolean;
  /** The lesson panel is open. */
  readonly learning: boolean;
  /** In an incident, the terminal replaces the stage and the injected faults are hidden. */
  readonly stageHidden: boolean;
  /** A user-supplied lesson file that is waiting to be opened. */
  readonly lesson: { readonly name: string; readonly content: string } | null;
}

const MAX_TOASTS = 3;

const initialTheme = (): Theme =>
  typeof document !== "undefined" && document.documentElement.dataset["theme"] === "light" ? "light" : "dark";

export const useUi = create<UiState>()(() => ({
  selected: null,
  inspecting: false,
  tab: "summary",
  truth: true,
  systemPods: false,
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
  newCluster: false,
  menu: null,
  present: params.get("present") === "1",
  blackout: false,
  spotlight: false,
  theme: initialTheme(),
  singleKeys: loadPreference("keys") !== "off",
  toasts: [],
  ownsCamera: false,
  camera: null,
  comparing: null,
  wondering: false,
  sharing: false,
  reading: false,
  learning: params.has("lesson") || (typeof location !== "undefined" && hasLesson(location.hash)),
  stageHidden: false,
  lesson: null,
}));

const set = useUi.setState;

/** A panel or dialog that is either open or closed. */
type Panel =
  | "inspecting"
  | "legend"
  | "help"
  | "palette"
  | "list"
  | "connect"
  | "newCluster"
  | "sharing"
  | "learning"
  | "wondering";

export const setPanelOpen = (panel: Panel, isOpen: boolean): void => set({ [panel]: isOpen });
export const openPanel = (panel: Panel): void => setPanelOpen(panel, true);
export const closePanel = (panel: Panel): void => setPanelOpen(panel, false);
export const toggleUi = (key: Panel | "truth" | "cutting" | "systemPods"): void =>
  set((state) => ({ [key]: !state[key] }));
export const showSystemPods = (systemPods: boolean): void => useUi.setState({ systemPods });
export const toggleSystemPods = (): void => toggleUi("systemPods");

export const setDock = (dock: DockTab | null): void => set({ dock });
export const resizeDock = (dockHeight: number | null): void => set({ dockHeight });
export const setGapStart = (gapFrom: number | null): void => set({ gapFrom });
export const setDensity = (density: Density): void => set({ density });
export const setSpotlight = (spotlight: boolean): void => set({ spotlight });
export const setBlackout = (blackout: boolean): void => set({ blackout });
export const stopPresenting = (): void => set({ present: false, blackout: false, spotlight: false });
export const setEditing = (editing: boolean): void => set({ editing });
export const setInspectorTab = (tab: InspectorTab): void => set({ tab });
export const stopComparing = (): void => set({ comparing: null });
export const closeMenu = (): void => set({ menu: null });
export const highlight = (entity: Entity | null): void => set({ pointed: entity });

export const setExplanation = (explained: Explained | null): void => set({ explained });
export const setExplanationTime = (explainedAt: number | null): void => set({ explainedAt });
export const clearExplanation = (): void => set({ explained: null, explainedAt: null });

export const select = (entity: Entity | null): void => set({ selected: entity });

/** Selects an entity and opens the inspector. */
export const inspect = (entity: Entity | null, tab: InspectorTab = "summary"): void =>
  set({ selected: entity, inspecting: true, tab });

export const openMenu = (entity: Entity, x: number, y: number): void =>
  set({ selected: entity, menu: { entity, x, y } });

/** Switches to manual camera control. Pass `null` during a gesture. */
export const takeCamera = (camera: Camera | null): void => set({ ownsCamera: true, camera });

/** Returns to the automatic camera, which shows everything. */
export const recentre = (): void => set({ ownsCamera: false, camera: null });

export function setTheme(theme: Theme): void {
  document.documentElement.dataset["theme"] = theme;
  savePreference("theme", theme);
  set({ theme });
}

export function setSingleKeys(singleKeys: boolean): void {
  savePreference("keys", singleKeys ? "on" : "off");
  set({ singleKeys });
}

let nextToast = 1;

/**
 * Shows a toast. Replaces an identical one, and evicts the oldest at the limit.
 * @returns the id for `dismiss`
 */
export function toast(tone: Toast["tone"], title: string, text: string): number {
  const added: Toast = { id: nextToast++, tone, title, text };
  set(({ toasts }) => {
    const others = toasts.filter((one) => one.title !== title || one.text !== text);
    return { toasts: [...others, added].slice(-MAX_TOASTS) };
  });
  return added.id;
}

export const dismiss = (id: number): void =>
  set((state) => ({ toasts: state.toasts.filter((other) => other.id !== id) }));

/** Opens the workstation's browser at `url`, or at its last page. */
export const browse = (url = ""): void => set({ browser: { url } });
export const closeBrowser = (): void => set({ browser: null });

/** True if the editor or browser is open beside the stage. */
export const isNarrowed = ({ editing, browser }: UiState): boolean => editing || browser !== null;
