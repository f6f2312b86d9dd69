/** Which of the three views the stage shows, and what is chosen in it. */
import { create } from "zustand";
import { DEFAULT_VIEW, viewOfPath, type ViewState } from "../../shared/views";
import { useUi } from "./ui-store";

const asked = new URLSearchParams(typeof location === "undefined" ? "" : location.search).get("view");

export const useViewState = create<ViewState>()(() => viewOfPath(asked ?? "") ?? DEFAULT_VIEW);

export const setView = (to: Partial<ViewState>): void => useViewState.setState(to);

/** The open view sets this while it has something to give as Mermaid text. */
export const useMermaid = create<{ readonly toMermaid: (() => string) | null }>()(() => ({
  toMermaid: null,
}));

/** Opens or closes the chart of the gap, as somebody else wants it. An open terminal or story stays when it closes. */
export const showGap = (isShown: boolean): void =>
  useUi.setState(({ dock }) => ({ dock: isShown ? "gap" : dock === "gap" ? null : dock }));
