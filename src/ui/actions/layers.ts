/** The stack of open panels, menus and modes. Escape and the Back button close it from the top. */
import { runLessonAction } from "../store/board";
import { closeController, showTests, useController } from "../store/controller";
import { backFromInside, leaveInside, useInside } from "../store/inside";
import { useUi, type UiState } from "../store/ui-store";
import { usePrompt } from "./prompt";
import { closeWhatIf } from "./what-if";

const { setState: set, getState: get } = useUi;

/** A closable panel, menu or dialog. */
export interface Layer {
  readonly isOpen: (ui: UiState) => boolean;
  readonly close: () => void;
}

/** Layers that cover the stage, topmost first. */
const OVERLAYS: readonly Layer[] = [
  {
    isOpen: () => usePrompt.getState().question !== null,
    close: () => usePrompt.getState().question?.answer(null),
  },
  { isOpen: ({ menu }) => menu !== null, close: () => set({ menu: null }) },
  { isOpen: ({ palette }) => palette, close: () => set({ palette: false }) },
  { isOpen: ({ sharing }) => sharing, close: () => set({ sharing: false }) },
  { isOpen: ({ help }) => help, close: () => set({ help: false }) },
  { isOpen: ({ connect }) => connect, close: () => set({ connect: false }) },
  { isOpen: ({ newCluster }) => newCluster, close: () => set({ newCluster: false }) },
  { isOpen: () => useController.getState().showsTests, close: () => showTests(false) },
  { isOpen: ({ legend }) => legend, close: () => set({ legend: false }) },
  {
    isOpen: ({ inspecting, selected, wondering }) => inspecting && selected !== null && !wondering,
    close: () => set({ inspecting: false }),
  },
  { isOpen: ({ wondering }) => wondering, close: closeWhatIf },
  { isOpen: ({ comparing }) => comparing !== null, close: () => set({ comparing: null }) },
  { isOpen: ({ browser }) => browser !== null, close: () => set({ browser: null }) },
  { isOpen: () => useInside.getState().place !== null, close: backFromInside },
  { isOpen: () => useInside.getState().following, close: leaveInside },
];

/** Until the lessons have loaded, there is only their placeholder to close. */
export const closeLessonPanel = (): void => void (runLessonAction("close") || set({ learning: false }));

const closeDock = (): void => set({ dock: null });

/** The layers that get a browser history entry. */
export const BACK_LAYERS: readonly Layer[] = [
  ...OVERLAYS,
  { isOpen: ({ dock }) => dock !== null, close: closeDock },
  { isOpen: ({ learning }) => learning, close: closeLessonPanel },
  { isOpen: () => useController.getState().open, close: closeController },
];

/** Escape never closes a lesson or the controller editor. */
const ESCAPE_LAYERS: readonly Layer[] = [
  ...OVERLAYS,
  { isOpen: ({ cutting }) => cutting, close: () => set({ cutting: false }) },
  { isOpen: ({ selected }) => selected !== null, close: () => set({ selected: null, inspecting: false }) },
  // In an incident, the terminal replaces the stage and stays open.
  { isOpen: ({ dock, stageHidden }) => dock !== null && !stageHidden, close: closeDock },
];

export const isOpenNow = ({ isOpen }: Layer): boolean => isOpen(get());

export const isStageCovered = (): boolean => OVERLAYS.some(isOpenNow);

/** @returns false if nothing was open */
export function closeInnermost(): boolean {
  const layer = ESCAPE_LAYERS.find(isOpenNow);
  layer?.close();
  return layer !== undefined;
}
