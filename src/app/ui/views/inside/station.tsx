/** Station components and context shared by the inside views. */
import { clsx } from "clsx";
import { createContext, useContext } from "react";
import type { ReactNode } from "react";
import "./compact.css";
import type { Station } from "./drawing";

interface Stations {
  readonly stations: readonly Station[];
  /** The station being narrated. Undefined once narration has ended. */
  readonly current: Station | undefined;
}

export const StationContext = createContext<Stations>({ stations: [], current: undefined });

export interface ShownStation extends Station {
  readonly isCurrent: boolean;
  /** Narration has reached this station, so its result may be shown. */
  readonly isReached: boolean;
  /** Attributes for the station's element. */
  readonly marks: Readonly<Record<string, string | undefined>>;
}

/** A station's display state. Stations after the one being narrated appear as `ahead`. */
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

/** A plain-language title above the upstream term, which is omitted if it repeats the title. */
export const Heading = ({ title, term }: Pick<Station, "title" | "term">): ReactNode => (
  <h3 className="heading">
    {title} {term.toLowerCase() !== title.toLowerCase() && <small>{term}</small>}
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

/** Arrow to a station. Points right, or down on a phone. */
export function Arrow({ to }: { readonly to: string }): ReactNode {
  return <i className="arrow" data-state={useStation(to).state} aria-hidden />;
}
