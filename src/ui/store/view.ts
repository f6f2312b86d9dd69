/** The stage's current view (one of three) and its selection. */
import { create } from "zustand";
import { DEFAULT_VIEW, viewOfPath, type ViewState } from "../../shared/contracts/views";
import { useUi } from "./ui-store";

const initialPath = new URLSearchParams(typeof location === "undefined" ? "" : location.search).get("view");

export const useViewState = create<ViewState>()(() => viewOfPath(initialPath ?? "") ?? DEFAULT_VIEW);

export const setView = (to: Partial<ViewState>): void => useViewState.setState(to);

/** Set by the open view while it can be exported as Mermaid text. */
export const useMermaid = create<{ readonly toMermaid: (() => string) | null }>()(() => ({
  toMermaid: null,
}));

/** Opens or closes the gap chart on external request. Closing leaves an open terminal or story as it is. */
export const showGap = (isShown: boolean): void =>
  useUi.setState(({ dock }) => ({ dock: isShown ? "gap" : dock === "gap" ? null : dock }));
