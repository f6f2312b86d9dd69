/** The stations of a round, as all pictures draw them. */
import { clsx } from "clsx";
import { createContext, useContext } from "react";
import type { ReactNode } from "react";
import type { Station } from "./drawing";

interface Stations {
  readonly stations: readonly Station[];
  /** The one that is told; undefined: all have been. */
  readonly current: Station | undefined;
}

export const StationContext = createContext<Stations>({ stations: [], current: undefined });

export interface ShownStation extends Station {
  readonly isCurrent: boolean;
  /** The telling has come so far: what came of it may be shown. */
  readonly isReached: boolean;
  /** For its element. */
  readonly marks: Readonly<Record<string, string | undefined>>;
}

/** A station as it is shown now: what comes after the one that is told is still ahead. */
export function useStation(id: string): ShownStation {
  const { stations, current } = useContext(StationContext);
  const at = stations.findIndex((station) => station.id === id);
  const station = stations[at] ?? { id, title: "", term: "", state: "skipped" };
  const isLater = current !== undefined && at > stations.indexOf(current) && current.state !== "failed";
  const state = isLater ? "ahead" : station.state;
  const isCurrent = station === current;
  const marks = { "data-station": id, "data-state": state, "aria-current": isCurrent ? "step" : undefined };
  return { ...station, state, isCurrent, isReached: state !== "ahead", marks };
}

/** Plain words, and below them upstream's term. */
export const Heading = ({ title, term }: Pick<Station, "title" | "term">): ReactNode => (
  <h3 className="heading">
    {title} <small>{term}</small>
  </h3>
);

export function StationBox(props: {
  readonly id: string;
  readonly className?: string;
  readonly children?: ReactNode;
}): ReactNode {
  const { title, term, marks } = useStation(props.id);
  return (
    <div className={clsx("box", props.className)} {...marks}>
      <Heading title={title} term={term} />
      {props.children}
    </div>
  );
}

/** Leads to a station: to the right, and on a phone down. */
export function Arrow({ to }: { readonly to: string }): ReactNode {
  return <i className="arrow" data-state={useStation(to).state} aria-hidden />;
}
