/** The titles of the presented deck, for jumping to a slide. */
import { clsx } from "clsx";
import { useRef, type KeyboardEvent, type ReactNode } from "react";
import { deckMessages } from "../../../i18n/deck";
import { ModalDialog } from "../../core/components/dialog";
import { closeLayer } from "../../core/navigation/navigation";
import { jumpTo } from "./presentation";
import { usePresentation } from "./presentation-store";

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (!event.key.startsWith("Arrow")) return;
  event.preventDefault();
  const row = event.currentTarget.parentElement;
  const other = /Down|Right/.test(event.key) ? row?.nextElementSibling : row?.previousElementSibling;
  other?.querySelector("button")?.focus();
}

export function SlideOverview(): ReactNode {
  const words = deckMessages().overview;
  const { deck, shown } = usePresentation();
  const current = useRef<HTMLButtonElement>(null);
  return (
    <ModalDialog
      title={words.title}
      className="top-[6%] max-h-[88%] w-[56em] p-5 text-lg xl:text-projected"
      data-slide-overview
      onClose={() => closeLayer("overview")}
      onOpenAutoFocus={(event) => {
        event.preventDefault();
        current.current?.focus();
      }}
    >
      <ol className="my-3 columns-[20em]">
        {deck.slides.map(({ id, title, isSkipped }, index) => (
          <li key={id} className="break-inside-avoid">
            <button
              ref={id === shown?.id ? current : undefined}
              type="button"
              className={clsx(
                "flex w-full cursor-pointer gap-3 rounded-md p-2 text-left wrap-anywhere hover:bg-card2",
                id === shown?.id && "bg-card2 font-semibold",
              )}
              aria-current={id === shown?.id}
              onClick={() => void jumpTo(index)}
              onKeyDown={moveFocus}
            >
              <span className="w-[3ch] flex-none text-right text-mut tabular-nums">{index + 1}</span>{" "}
              <span className={clsx(isSkipped && "text-mut")}>
                {title} {isSkipped && `(${deckMessages().skipped})`}
              </span>
            </button>
          </li>
        ))}
      </ol>
      <p className="text-mut phone:hidden">{words.hint}</p>
    </ModalDialog>
  );
}
