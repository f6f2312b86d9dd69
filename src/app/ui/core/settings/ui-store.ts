/** Display settings and transient UI state. Views, panels and the selection are in `navigation.ts`. */
import type { RequestTrace } from "../../../../shared/contracts/request-trace";
import { create } from "zustand";
import type { WrittenObject } from "../../../../scene/inside/types";
import type { InsidePlace } from "../../../../shared/contracts/components";
import type { CaptionView, Verdict } from "../../../worker/protocol/protocol";
import type { Entity } from "../navigation/entity-mark";
import { loadPreference, savePreference } from "./preferences";
import { pageLocation } from "../navigation/page-source";

export type Theme = "dark" | "light";

interface ToastButton {
  readonly label: string;
  readonly onClick: () => void;
  /** The toast does not time out, since no other control has this action. */
  readonly isPersistent?: true;
}

export interface Toast {
  readonly id: number;
  readonly tone: "info" | "bad";
  readonly title: string;
  readonly text: string;
  /** Displayed below the text. A click on it dismisses the toast. */
  readonly button?: ToastButton | undefined;
}

/** The subjects and actors to highlight: those of a caption, or of a tour's stop, which has no key. */
export type Highlighted =
  | CaptionView
  | (Pick<CaptionView, "about" | "path" | "watch" | "wrote" | "compared"> & {
      readonly key?: undefined;
      /** The round of a tour's stop, the objects that it wrote, and when they were stored. */
      readonly place?: InsidePlace;
      readonly written?: readonly WrittenObject[];
      readonly stored?: Pick<WrittenObject, "kind" | "name"> | undefined;
      readonly resultAt?: number;
    });

/** The current explanation, whose path is highlighted on the stage. */
export interface Explained {
  /** The chain of causes, the oldest first, or one hop of it. */
  readonly captions: readonly Highlighted[];
  /** Number of the first caption. A single hop keeps its number from the chain. */
  readonly first: number;
  /** The scheduler's reason for rejecting each node. */
  readonly verdicts: readonly Verdict[];
  /** A traced request's path, drawn instead of the causal chain's. */
  readonly request?: RequestPath;
}

/** The path of a traced request, up to the current stop of its tour. */
export interface RequestPath {
  /** Each end is `host/process`, `host/rules` or `host/pod/`. */
  readonly legs: readonly {
    readonly from: string;
    readonly to: string;
    readonly state: "done" | "current" | "failed" | "next";
  }[];
  /** The Service through whose load balancer the request enters the cluster. */
  readonly entry: string | undefined;
  /** Ids of the pods and Services that the stage must draw. */
  readonly shown: readonly string[];
  /** The displayed stop. Absent if the request passes the control plane, which only the full map draws. */
  readonly stop?: { readonly trace: RequestTrace; readonly index: number } | undefined;
}

/** Centre and zoom of the viewport, in screen-independent units. */
export interface Camera {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

const params = new URLSearchParams(pageLocation().search);

/** Embedded mode shows only the stage, the time controls and a link to the full page. */
export const embedded = params.has("embed");

export interface UiState {
  /** Show what really happens on the machines, not only what the control plane knows. */
  readonly truth: boolean;
  /** Draws, counts and narrates system pods like any others. */
  readonly systemPods: boolean;
  /** A form is editing resource requests, so the workers show their capacity. */
  readonly editsRequests: boolean;
  /** Start of the gap chart, with later actions as marks; null starts at the last action. */
  readonly gapFrom: number | null;
  /** User-set height: in pixels, in the view's place, or the usual one below the view; null for automatic. */
  readonly dockHeight: number | "full" | "split" | null;
  /** Height in pixels of the last command's output; null before the first. */
  readonly outputHeight: number | null;
  /** On a slide, the terminal's last output does not fit beside the picture. */
  readonly isOutputWide: boolean;
  /** A file is open in the editor, at the right of the stage. */
  readonly editing: boolean;
  /** The entities hovered elsewhere on the page, which the stage highlights. */
  readonly pointed: Entity | readonly Entity[] | null;
  readonly explained: Explained | null;
  /** The past instant viewed while following an explanation, which is not refreshed meanwhile. */
  readonly explainedAt: number | null;
  /** Projector mode: large text and minimal controls. */
  readonly present: boolean;
  /** The presentation that Esc has ended. It resumes with projector mode, unless its toggle enters that. */
  readonly resumable: "deck" | "projector" | null;
  /** Typed so far, to jump to a slide. */
  readonly slideNumber: { readonly digits: string };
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
  /** A user-supplied lesson file that is waiting to be opened. A saved HTML file holds a carried one. */
  readonly lesson: { readonly name: string; readonly content: string; readonly isCarried?: true } | null;
}

const MAX_TOASTS = 3;

const initialTheme = (): Theme =>
  typeof document !== "undefined" && document.documentElement.dataset["theme"] === "light" ? "light" : "dark";

export const useUi = create<UiState>()(() => ({
  truth: true,
  systemPods: false,
  editsRequests: false,
  gapFrom: null,
  dockHeight: null,
  outputHeight: null,
  isOutputWide: false,
  editing: false,
  pointed: null,
  explained: null,
  explainedAt: null,
  present: params.get("present") === "1",
  resumable: null,
  slideNumber: { digits: "" },
  blackout: false,
  spotlight: false,
  theme: initialTheme(),
  singleKeys: loadPreference("keys") !== "off",
  toasts: [],
  ownsCamera: false,
  camera: null,
  lesson: null,
}));

const set = useUi.setState;

export const toggleTruth = (): void => set(({ truth }) => ({ truth: !truth }));
export const togglePresenting = (): void => set(({ present }) => ({ present: !present, resumable: null }));
export const showSystemPods = (systemPods: boolean): void => set({ systemPods });

export const setOutputHeight = (outputHeight: number): void => set({ outputHeight });
export const outputWidthMeasured = (isOutputWide: boolean): void => set({ isOutputWide });
export const setPendingLesson = (lesson: UiState["lesson"]): void => set({ lesson });
export const resizeDock = (dockHeight: UiState["dockHeight"]): void => set({ dockHeight });
export const setGapStart = (gapFrom: number | null): void => set({ gapFrom });
export const setEditsRequests = (editsRequests: boolean): void => set({ editsRequests });
export const setSpotlight = (spotlight: boolean): void => set({ spotlight });
export const setBlackout = (blackout: boolean): void => set({ blackout });
/** Toggles the blackout. Also enters projector mode, which handles the keys that end a blackout. */
export const toggleRemoteBlackout = (): void =>
  set(({ present, blackout }) => ({ present: true, blackout: !(present && blackout) }));

/** A stray digit must not turn a much later Enter into a jump. */
const SLIDE_NUMBER_MS = 5000;

export function slideNumberTyped(digits: string): void {
  const slideNumber = { digits };
  set({ slideNumber });
  if (digits)
    setTimeout(() => useUi.getState().slideNumber === slideNumber && slideNumberTyped(""), SLIDE_NUMBER_MS);
}

const NOT_PRESENTING = { present: false, blackout: false, spotlight: false } as const;
export const stopPresenting = (): void => set({ ...NOT_PRESENTING, resumable: null });
/** A deck that is still being resumed is not shown yet, and remains resumable. */
export const suspendPresenting = (showsDeck: boolean): void =>
  set(({ resumable }) => ({ ...NOT_PRESENTING, resumable: showsDeck ? "deck" : (resumable ?? "projector") }));
export const resumePresenting = (): void => set({ present: true, blackout: false });
export const forgetResumable = (): void => set({ resumable: null });

export const setEditing = (editing: boolean): void => set({ editing });
export const highlight = (entities: UiState["pointed"]): void => set({ pointed: entities });

export const setExplanation = (explained: Explained | null): void => set({ explained });
export const setExplanationTime = (explainedAt: number | null): void => set({ explainedAt });
export const clearExplanation = (): void => set({ explained: null, explainedAt: null });

/** Switches to manual camera control. Pass `null` during a gesture. */
export const takeCamera = (camera: Camera | null): void => set({ ownsCamera: true, camera });

/** Returns to the automatic camera, which shows everything. */
export const recentre = (): void => set({ ownsCamera: false, camera: null });

/** Applies a theme without saving it as the preference. */
export function applyTheme(theme: Theme): void {
  document.documentElement.dataset["theme"] = theme;
  set({ theme });
}

export function setTheme(theme: Theme): void {
  savePreference("theme", theme);
  applyTheme(theme);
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
export function toast(tone: Toast["tone"], title: string, text: string, button?: Toast["button"]): number {
  const added: Toast = { id: nextToast++, tone, title, text, button };
  set(({ toasts }) => {
    const others = toasts.filter((one) => one.title !== title || one.text !== text);
    return { toasts: [...others, added].slice(-MAX_TOASTS) };
  });
  return added.id;
}

export const dismiss = (id: number): void =>
  set((state) => ({ toasts: state.toasts.filter((other) => other.id !== id) }));
