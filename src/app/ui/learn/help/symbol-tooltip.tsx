/** Names the stage's symbols: the one under the pointer, or all those of the focused element. */
import { clsx } from "clsx";
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import { legend as english, type LegendMessages } from "../../../i18n/en/legend";
import { activeTranslations } from "../../../i18n/text";

/** Legend entries by selector. */
const SYMBOLS: Readonly<Record<string, keyof LegendMessages["signs"]>> = {
  '.lead, .etcd-role[data-member="leader"]': "crown",
  ".proc[data-process]:not(.standby, .dead, .frozen, .vacant, .launching)": "active",
  ".proc.vacant": "slot",
  ".proc.launching": "starting",
  ".proc.standby": "standby",
  ".proc.dead": "stopped",
  ".etcd-value": "etcdValue",
  ".masters-ticks": "quorum",
  ".host-timer": "countdown",
  ".node-rules": "rules",
  ".cordoned": "cordon",
  ".word[data-outdated]": "reportedReady",
  ".pod-restarts": "restarts",
  ".pod-retry": "backoff",
  ".pod .sign": "letter",
  ".just-left": "left",
  ".stack": "bar",
};
/** Symbols that are named by their `title`. */
const TITLED = `.fault-sign, .slow-disk, .proc.frozen, .meter, .rack-cell,
  .node-chips > *,
  .proc[data-fit="icon"], [data-form="signs"] > .proc,
  .pod:not([data-level="card"]), [data-entity^="link:"], [data-entity^="volume:"]`;
const ANY_SYMBOL = [...Object.keys(SYMBOLS), TITLED].join();
const TOOLTIP_ID = "symbol-tooltip";
/** Interval for noticing that a symbol has moved or disappeared. */
const CHECK_MS = 300;

const TOOLTIP = clsx(
  "pointer-events-none fixed z-bar grid max-w-[20em] gap-[0.4em] rounded-em-md border bg-ink",
  "px-[0.7em] py-[0.4em] text-reading/[1.3] font-medium wrap-anywhere text-bg",
);

interface Tooltip {
  readonly anchor: Element;
  readonly box: DOMRect;
  readonly lines: readonly string[];
}

function namesOf(symbol: Element): string[] {
  const { signs } = activeTranslations?.legend ?? english;
  return [
    (symbol.matches(TITLED) && symbol.getAttribute("title")) || [],
    Object.entries(SYMBOLS).flatMap(([selector, key]) => (symbol.matches(selector) ? signs[key] : [])),
  ].flat();
}

/** Returns the focused element's symbols. For a machine's name, includes the unfocusable symbols on its card. */
function symbolsOf(focused: Element): Element[] {
  const card = focused.matches(".name") ? focused.closest(".card") : null;
  return [focused, ...(card ?? focused).querySelectorAll(ANY_SYMBOL)].filter(
    (symbol) => symbol.getClientRects().length > 0 && !(card && symbol.closest("button")),
  );
}

function tooltipFor({ target, type }: Event): Tooltip | undefined {
  if (!(target instanceof Element) || !target.closest(".machines, .addresses, .phone-stage .cluster"))
    return undefined;
  const isFocus = type === "focusin";
  const anchor = target.closest(isFocus ? ":focus-visible" : ANY_SYMBOL);
  if (!anchor) return undefined;
  const lines = [...new Set((isFocus ? symbolsOf(anchor) : [anchor]).flatMap(namesOf))];
  return lines.length > 0 ? { anchor, box: anchor.getBoundingClientRect(), lines } : undefined;
}

export function SymbolTooltip(): ReactNode {
  const [tooltip, setTooltip] = useState<Tooltip>();
  useEffect(() => {
    const listeners = new AbortController();
    const options = { signal: listeners.signal, capture: true };
    document.addEventListener("focusin", (event) => setTooltip(tooltipFor(event)), options);
    // Not `pointerover`, which also fires when a symbol appears under a resting pointer.
    const onMove = (event: PointerEvent): void => {
      const next = event.buttons === 0 ? tooltipFor(event) : undefined;
      if (next) setTooltip((shown) => (shown?.anchor === next.anchor ? shown : next));
    };
    document.addEventListener("pointermove", onMove, options);
    for (const type of ["pointerover", "pointerdown", "focusout", "keydown"])
      document.addEventListener(type, () => setTooltip(undefined), options);
    return () => listeners.abort();
  }, []);
  useEffect(() => {
    if (!tooltip) return;
    const { anchor, box } = tooltip;
    const isDescribed = anchor.hasAttribute("aria-describedby");
    if (!isDescribed) anchor.setAttribute("aria-describedby", TOOLTIP_ID);
    const timer = setInterval(() => {
      const now = anchor.getBoundingClientRect();
      if (now.x !== box.x || now.y !== box.y)
        setTooltip(now.width > 0 ? { ...tooltip, box: now } : undefined);
    }, CHECK_MS);
    return () => {
      clearInterval(timer);
      if (!isDescribed) anchor.removeAttribute("aria-describedby");
    };
  }, [tooltip]);
  if (!tooltip) return null;
  const { box, lines } = tooltip;
  const side = box.top > innerHeight / 2 ? { bottom: innerHeight - box.top + 8 } : { top: box.bottom + 8 };
  return (
    <div
      id={TOOLTIP_ID}
      role="tooltip"
      className={TOOLTIP}
      style={{ ...side, left: `clamp(8px, ${box.left}px, 100vw - 21em)` }}
    >
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </div>
  );
}
