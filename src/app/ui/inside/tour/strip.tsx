/** The row of named stops above the map. */
import { useEffect, useRef } from "react";
import type { ReactNode } from "react";
import { insideMessages } from "../../../i18n/inside";
import { Button } from "../../components/button";
import { leaveInside, showTourStop } from "../../store/inside";
import type { Stop } from "./stops";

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
  useEffect(() => {
    const observer = new ResizeObserver(() =>
      list.current?.children[index]?.scrollIntoView({ block: "nearest", inline: "center" }),
    );
    if (list.current) observer.observe(list.current);
    return () => observer.disconnect();
  }, [index]);
  const item = (at: number, name: string, label?: string): ReactNode => (
    <li key={at}>
      <Button
        aria-label={label}
        title={label}
        aria-current={at === index && "step"}
        data-ahead={at > index}
        onClick={() => showTourStop(at)}
      >
        {name}
      </Button>
    </li>
  );
  return (
    <nav className="tour-strip" aria-label={title}>
      <h2 title={title}>{title}</h2>
      <ol ref={list}>
        {stops.map(({ name, state }, at) => item(at, `${at + 1} ${name}${state === "failed" ? " ✕" : ""}`))}
        {hasMore && item(stops.length, "…", tour.pending)}
      </ol>
      {children}
      <Button label={tour.close} onClick={leaveInside}>
        ✕
      </Button>
    </nav>
  );
}
