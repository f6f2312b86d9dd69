/** The state of the Files panel, and its Apply. */
import { create } from "zustand";
import { folderPath } from "../../../../shared/contracts/folders";
import { RewoundError } from "../../../worker/client/client";
import { mayWriteToWorkstation } from "../../core/actions/replace-files";
import { openFolderOf, showFile, useFolders, type Folder } from "../../core/files/folder-store";
import { applyFolder, type ApplyResult } from "../../core/files/workstation/apply-folder";
import type { FileLine } from "../../core/manifest-editor/editor-problem";
import type { CursorRequest } from "../../core/manifest-editor/manifest-editor";
import { findLayer, hasLayer, LAYER_RULES } from "../../core/navigation/layers";
import { onLayerClosed, useNavigation } from "../../core/navigation/navigation";
import { leaveStage } from "../../core/session/stage";

interface PanelState {
  /** On a narrow screen, the cluster is shown in place of the editor. */
  readonly isCollapsed: boolean;
  readonly showsChanges: boolean;
  /** The user has hidden a chart's result, to leave more room to the view. */
  readonly hidesResult: boolean;
  readonly runningApplies: number;
  /** The reason why the last Apply could not run. */
  readonly failure: string;
  readonly cursor: { readonly file: string; readonly line: number } | undefined;
  readonly request: (CursorRequest & { readonly file: string }) | undefined;
}

const INITIAL = {
  isCollapsed: false,
  showsChanges: false,
  failure: "",
  cursor: undefined,
  request: undefined,
};

export const usePanel = create<PanelState>()(() => ({ ...INITIAL, hidesResult: false, runningApplies: 0 }));
const { setState: set, getState: get } = usePanel;

onLayerClosed("files", () => set(INITIAL));
// A file that is opened from elsewhere must be visible, and a request concerns only the tab that it was made for.
useFolders.subscribe(({ openId, activeFile }, before) => {
  if (openId !== before.openId || activeFile !== before.activeFile)
    set({ ...INITIAL, failure: get().failure });
});

// On a phone the files cover the terminal, a lesson and the panels, so the newest of them decides what is shown.
useNavigation.subscribe((state, before) => {
  if (findLayer(state, "files") !== findLayer(before, "files")) set({ isCollapsed: false });
  else if (state.layers.some(({ name }) => !hasLayer(before, name) && LAYER_RULES[name].level !== "dialog"))
    set({ isCollapsed: true });
});

export const collapsePanel = (isCollapsed: boolean): void => set({ isCollapsed });
export const toggleChanges = (): void => set(({ showsChanges }) => ({ showsChanges: !showsChanges }));
/** The changes cover the result, so the button then leads back to it. */
export const toggleResult = (): void =>
  set(({ hidesResult, showsChanges }) => ({
    hidesResult: !hidesResult && !showsChanges,
    showsChanges: false,
  }));

export function moveCursor(file: string, line: number): void {
  const { cursor } = get();
  if (cursor?.file !== file || cursor.line !== line) set({ cursor: { file, line } });
}

/** Without the focus, the request leaves a collapsed panel as it is. */
export function revealLines(file: string, request: CursorRequest): void {
  const isCollapsed = get().isCollapsed && !request.takesFocus;
  showFile(file);
  set({ request: { ...request, file }, showsChanges: false, isCollapsed });
}

export const goToLine = ({ file, line }: FileLine): void => revealLines(file, { line, takesFocus: true });

/** Keeps an editor that mounts again from moving its cursor, and from taking the focus. */
export function dropRequest(request: PanelState["request"]): void {
  if (get().request === request) set({ request: undefined });
}

export function requireOpenFolder(): Folder {
  const folder = openFolderOf(useFolders.getState());
  if (!folder) throw new Error("Files has no open folder");
  return folder;
}

async function whileApplying<T>(work: () => Promise<T>): Promise<T> {
  set(({ runningApplies }) => ({ runningApplies: runningApplies + 1, showsChanges: false, failure: "" }));
  try {
    // A test's run is discarded on the way back, so the files go to the user's own cluster.
    await leaveStage("test-run");
    return await work();
  } finally {
    set(({ runningApplies }) => ({ runningApplies: runningApplies - 1 }));
  }
}

export const applyOpenFolder = (): Promise<ApplyResult> =>
  whileApplying(() => applyFolder(requireOpenFolder()));

/** The folder's directory may hold dropped files of the same names, which the user has edited in the terminal. */
async function askAndApply(): Promise<void> {
  const folder = requireOpenFolder();
  const written = folder.files.map(({ name, text }) => ({
    name: `${folderPath(folder.name)}/${name}`,
    text,
  }));
  if (await mayWriteToWorkstation(written, { folderId: folder.id }))
    collapsePanel((await applyFolder(folder)).code === 0);
}

export function pressApply(): void {
  whileApplying(askAndApply).catch((error: unknown) => {
    if (!(error instanceof RewoundError))
      set({ failure: error instanceof Error ? error.message : String(error) });
  });
}
