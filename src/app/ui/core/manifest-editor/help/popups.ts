/** The look and position of the list of options and of a field's description. All sizes follow the editor's font. */
import type { Extension } from "@codemirror/state";
import { EditorView, tooltips, type Rect } from "@codemirror/view";

/** The distance of a popup from the edges of the screen, in pixels. */
const MARGIN = 4;

export function descriptionElement(text: string): HTMLElement {
  const element = Object.assign(document.createElement("div"), {
    className: "cm-description",
    textContent: text,
  });
  // Dragging its scroll bar must not take the focus from the editor.
  element.addEventListener("mousedown", (event) => event.preventDefault());
  return element;
}

/** The part of the screen that an on-screen keyboard leaves. */
function visibleSpace(): Rect {
  const { clientWidth, clientHeight } = document.documentElement;
  const bottom = visualViewport ? visualViewport.offsetTop + visualViewport.height : clientHeight;
  return {
    left: MARGIN,
    top: MARGIN,
    right: clientWidth - MARGIN,
    bottom: Math.min(bottom, clientHeight) - MARGIN,
  };
}

/** In the top layer, no panel clips or covers a popup, and it still inherits the editor's font and colours. */
const inTopLayer = EditorView.updateListener.of(({ view }) => {
  // In WebKit, CodeMirror goes on to place a popup relative to the editor, which the top layer would ignore.
  if (navigator.vendor.includes("Apple")) return;
  for (const popup of view.dom.querySelectorAll<HTMLElement>(":scope > .cm-tooltip:not([popover])")) {
    if (popup.style.position !== "fixed" || !popup.isConnected || !("showPopover" in popup)) continue;
    popup.popover = "manual";
    popup.showPopover();
  }
});

const WIDTH = `min(30em, 100vw - ${2 * MARGIN}px)`;

const theme = EditorView.theme({
  ".cm-tooltip": {
    inset: "auto",
    margin: "0",
    padding: "0",
    boxSizing: "border-box",
    maxWidth: WIDTH,
    border: "1px solid var(--line2)",
    borderRadius: "var(--corner-em-md)",
    backgroundColor: "var(--card)",
    color: "var(--ink)",
    boxShadow: "var(--shadow)",
  },
  ".cm-tooltip.cm-tooltip-autocomplete": {
    display: "flex",
    flexDirection: "column",
    width: WIDTH,
    padding: "0.3em",
    overflow: "hidden",
    "& > ul": {
      flex: "0 1 auto",
      height: "auto",
      minWidth: "0",
      minHeight: "1.9em",
      maxWidth: "none",
      maxHeight: "12.4em",
      fontFamily: "var(--mono)",
    },
    "& > ul > li": {
      display: "flex",
      justifyContent: "space-between",
      gap: "1em",
      padding: "0.3em 0.5em",
      borderRadius: "var(--corner-em-md)",
      lineHeight: "1.3",
    },
    "& > ul > li:hover": { background: "var(--card2)" },
    "& > ul > li[aria-selected]": {
      background: "var(--acting)",
      color: "var(--ink)",
      outline: "2px solid var(--gold)",
      outlineOffset: "-2px",
    },
  },
  ".cm-completionLabel, .cm-completionDetail": { overflow: "hidden", textOverflow: "ellipsis" },
  ".cm-completionDetail": { flexShrink: "1000", margin: "0", color: "var(--mut)", fontStyle: "normal" },
  ".cm-completionMatchedText": { fontWeight: "var(--weight-bold)", textDecoration: "none" },
  ".cm-tooltip.cm-completionInfo": {
    position: "static",
    display: "flex",
    flex: "0 2 auto",
    minHeight: "0",
    width: "auto",
    maxWidth: "none",
    padding: "0",
    border: "0",
    boxShadow: "none",
  },
  ".cm-description": {
    flex: "1",
    maxHeight: "6.3em",
    margin: "0.4em 0 0.2em",
    padding: "0 0.5em",
    overflowY: "auto",
    overflowWrap: "anywhere",
    overscrollBehavior: "contain",
    whiteSpace: "pre-line",
    color: "var(--mut)",
    fontFamily: "var(--sans)",
    lineHeight: "1.4",
  },
  ".cm-field-description": {
    display: "flex",
    flexDirection: "column",
    padding: "0.5em 0.3em 0.3em",
    "& > code": { padding: "0 0.5em", fontFamily: "var(--mono)", overflowWrap: "anywhere" },
    "& > .cm-description": { flex: "0 1 auto", maxHeight: "11.9em" },
  },
  "@media (pointer: coarse)": {
    // Half a row shows that the list scrolls.
    ".cm-tooltip.cm-tooltip-autocomplete > ul": { maxHeight: "13.8em" },
    ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { paddingBlock: "0.6em" },
  },
  ".cm-placeholder": { color: "var(--dim)" },
  ".cm-content .cm-snippetField": { backgroundColor: "color-mix(in srgb, var(--gold) 20%, transparent)" },
});

export const popups: Extension = [theme, inTopLayer, tooltips({ tooltipSpace: visibleSpace })];
