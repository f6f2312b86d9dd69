/**
 * The browser's Back, and a phone's gesture, close what is open before they leave the page. While anything is open, the
 * browser's history has an entry more for it, which goes when that is closed in another way.
 */
import { answerAsked, useAsked } from "../actions/ask-first";
import { useQuestion } from "../actions/prompt";
import { endWondering } from "../actions/what-if";
import { keepAddress } from "../store/address";
import { doInLesson } from "../store/board";
import { leaveInside, useInside } from "../store/inside";
import { embedded, useUi, type UiState } from "../store/ui-store";

const { setState: set, getState: get } = useUi;

/** Something that can be open. */
interface Layer {
  readonly isOpen: (ui: UiState) => boolean;
  readonly close: () => void;
}

/** What lies over the others comes first. */
const LAYERS: readonly Layer[] = [
  { isOpen: () => useAsked.getState().asked !== null, close: () => answerAsked(false) },
  {
    isOpen: () => useQuestion.getState().question !== null,
    close: () => useQuestion.getState().question?.answer(null),
  },
  { isOpen: ({ menu }) => menu !== null, close: () => set({ menu: null }) },
  { isOpen: ({ palette }) => palette, close: () => set({ palette: false }) },
  { isOpen: ({ sharing }) => sharing, close: () => set({ sharing: false }) },
  { isOpen: ({ help }) => help, close: () => set({ help: false }) },
  { isOpen: ({ connect }) => connect, close: () => set({ connect: false }) },
  { isOpen: ({ legend }) => legend, close: () => set({ legend: false }) },
  {
    isOpen: ({ inspecting, selected }) => inspecting && selected !== null,
    close: () => set({ inspecting: false }),
  },
  { isOpen: ({ wondering }) => wondering, close: endWondering },
  { isOpen: ({ comparing }) => comparing !== null, close: () => set({ comparing: null }) },
  { isOpen: ({ browser }) => browser !== null, close: () => set({ browser: null }) },
  { isOpen: () => useInside.getState().place !== null, close: leaveInside },
  { isOpen: ({ dock }) => dock !== null, close: () => set({ dock: null }) },
  {
    isOpen: ({ learning }) => learning,
    // Until the lessons are loaded there is nothing to put away but their place.
    close: () => void (doInLesson("close") || set({ learning: false })),
  },
];

const open = (): readonly Layer[] => LAYERS.filter(({ isOpen }) => isOpen(get()));

/** Says at an entry how many things are open there. */
const DEPTH = "kubariumOpen";

function depth(): number {
  const state: Readonly<Record<string, unknown>> | null = history.state;
  return Number(state?.[DEPTH] ?? 0);
}

/** On the way to an earlier entry, by ourselves. */
let leaves = false;

/** One entry more for each thing that is open, and none else. */
function settle(): void {
  const count = open().length;
  const more = count - depth();
  if (leaves || more === 0) return;
  if (more < 0) {
    leaves = true;
    history.go(more);
    return;
  }
  // Browsers pass over entries that came before anybody touched the page; and what stands behind # is taken once.
  if (!(navigator.userActivation?.hasBeenActive ?? true) || location.hash !== "") return;
  for (let at = depth() + 1; at <= count; at++) history.pushState({ [DEPTH]: at }, "");
}

/** Somebody went through the history, or entered another address; or we did. */
function arrive(): void {
  const isOurs = leaves;
  leaves = false;
  if (location.hash !== "") return;
  keepAddress();
  const closing = isOurs ? [] : open().slice(0, Math.max(0, open().length - depth()));
  // All of it is closed before anything is settled.
  leaves = true;
  for (const { close } of closing) close();
  leaves = false;
  settle();
}

/** In a frame, the history is that of the page around it. */
const isFramed = (): boolean => embedded || window.parent !== window;

/** @returns a function that ends it */
export function backCloses(): () => void {
  if (isFramed()) return () => undefined;
  const stops = [useUi, useAsked, useQuestion, useInside].map((store) => store.subscribe(settle));
  const touched = ["click", "keyup"] as const;
  for (const event of touched) window.addEventListener(event, settle);
  window.addEventListener("popstate", arrive);
  settle();
  return () => {
    for (const stop of stops) stop();
    for (const event of touched) window.removeEventListener(event, settle);
    window.removeEventListener("popstate", arrive);
  };
}
