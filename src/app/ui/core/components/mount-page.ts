/** Renders a page, and shows the crash screen if rendering fails. The session is in the stores, and outlives both. */
import { createElement, startTransition, useEffect, type ReactNode } from "react";
import { text } from "../../../i18n/text";
import { FLOATING_CARD } from "./card";
import { addPendingPart } from "./pending-parts";

/** A page that fails this soon after it was restored is taken to fail on what it shows. */
const REPEATED_CRASH_MS = 5000;

function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  className: string,
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = Object.assign(document.createElement(tag), { className });
  created.append(...children);
  return created;
}

/** Uses no React and no store, since either may be what failed. */
function showCrashScreen(container: Element, error: unknown, restore: () => void): void {
  const { page, details } = text.crash;
  const button = element("button", "btn primary justify-self-start", page.again);
  button.addEventListener("click", restore);
  const report = element("pre", "mono pt-2 text-xs/[1.45] whitespace-pre-wrap wrap-anywhere", String(error));
  report.translate = false;
  const card = element(
    "div",
    `${FLOATING_CARD} grid max-w-[560px] gap-3 p-6`,
    element("h2", "text-xl font-semibold", page.title),
    element("p", "text-mut", page.text),
    button,
    element("details", "", element("summary", "min-h-6 cursor-pointer text-mut", details), report),
  );
  const screen = element("div", "pointer-events-auto grid h-full place-items-center overflow-auto p-6", card);
  screen.role = "alert";
  screen.dataset["crash"] = "";
  container.replaceChildren(screen);
  // A figure must not take the focus from the page around it.
  if (document.hasFocus()) button.focus();
}

/** @param closeViews called before a page is restored that has failed twice in a row */
export async function mountPage(container: Element, page: ReactNode, closeViews?: () => void): Promise<void> {
  const onRendered = addPendingPart();
  function Page(): ReactNode {
    useEffect(onRendered, []);
    return page;
  }
  const { createRoot } = await import("react-dom/client");
  function mount(restoredAt: number): void {
    let hasCrashed = false;
    const root = createRoot(container, {
      onUncaughtError(error) {
        reportError(error);
        if (hasCrashed) return;
        hasCrashed = true;
        const isRepeated = performance.now() - restoredAt < REPEATED_CRASH_MS;
        // React is still committing, and would clear the container again.
        setTimeout(() => {
          try {
            root.unmount();
          } finally {
            showCrashScreen(container, error, () => {
              if (isRepeated) closeViews?.();
              container.replaceChildren();
              mount(performance.now());
            });
          }
        });
      },
    });
    // Render in a transition, so that the large first render does not block slow phones.
    startTransition(() => root.render(createElement(Page)));
  }
  mount(-Infinity);
}
