/** The row of named stops above the map. */
import { clsx } from "clsx";
import { useEffect, useRef } from "react";
import type { ReactNode } from "react";
import { insideMessages } from "../../../i18n/inside";
import { Button } from "../../core/components/button";
import { leaveInside, showTourStop } from "../../core/navigation/inside";
import type { Stop } from "./stops";
import { KEEP_IN_PICTURES } from "../../core/components/picture-role";

interface StripProps {
  readonly title: string;
  readonly stops: readonly Pick<Stop, "name" | "state">[];
  readonly index: number;
  readonly hasMore: boolean;
  /** Additional buttons. */
  readonly children?: ReactNode;
}

export function Strip({ title, stops, index, hasMore, children }: StripProps): ReactNode {
  const { tour } = insideMessages();
  const list = useRef<HTMLOListElement>(null);
  const count = stops.length + Number(hasMore);
  useEffect(() => {
    const ol = list.current;
    const strip = ol?.parentElement;
    if (!ol || !strip || count === 0) return undefined;
    const observer = new ResizeObserver(() => {
      for (const fit of ["all", "names", "numbers"]) {
        strip.dataset["fit"] = fit;
        if (ol.scrollWidth <= ol.clientWidth) break;
      }
      ol.children[index]?.scrollIntoView({ block: "nearest", inline: "center" });
    });
    observer.observe(strip);
    return () => observer.disconnect();
  }, [index, count]);
  const item = (at: number, name: ReactNode, label?: string): ReactNode => (
    <li
      key={at}
      className={clsx(
        "bg-bg not-first:before:mx-[0.2em] not-first:before:text-mut",
        "not-first:before:content-['›'_/_''] not-phone:in-data-trace:last:nth-[n+8]:sticky",
        "last:-right-0.75",
      )}
    >
      <Button
        className={
          at === index
            ? "bg-ink! text-bg!"
            : clsx("in-data-[fit=numbers]:*:sr-only", at > index && "bg-transparent! text-mut!")
        }
        aria-label={label}
        title={label}
        aria-current={at === index && "step"}
        data-ahead={at > index}
        {...KEEP_IN_PICTURES}
        onClick={() => showTourStop(at)}
      >
        {name}
      </Button>
    </li>
  );
  return (
    <nav
      className={clsx(
        "tour-strip z-note flex h-(--header-height) items-center gap-[0.6em] bg-bg px-4",
        "text-smallest stacked:text-md whitespace-nowrap contain-inline-size",
        "[grid-area:status/status/switch/switch] stacked:h-auto stacked:px-2 stacked:py-0.5",
      )}
      aria-label={title}
    >
      <h2
        className="max-w-max flex-[1_0_8em] truncate font-bold not-in-data-[fit=all]:sr-only stacked:hidden"
        title={title}
      >
        {title}
      </h2>
      <ol className="relative mr-auto flex overflow-x-auto p-0.75 [scrollbar-width:none]" ref={list}>
        {stops.map(({ name, state }, at) =>
          item(
            at,
            <>
              {at + 1} <span title={name}>{name}</span>
              {state === "failed" && " ✕"}
            </>,
          ),
        )}
        {hasMore && item(stops.length, "…", tour.pending)}
      </ol>
      {children}
      <Button label={tour.close} onClick={leaveInside}>
        ✕
      </Button>
    </nav>
  );
}
