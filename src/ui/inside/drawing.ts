/** What each component makes of its view: stations with their sentences, and a picture. */
import type { ReactNode } from "react";
import type { Spoken } from "../i18n/tell";

export interface Station {
  /** As `data-station` has it. */
  readonly id: string;
  /** In plain words, and below them as upstream calls it. */
  readonly title: string;
  readonly term: string;
  /** `waiting`: the round is there now. `ahead`: it has not come so far. `skipped`: it never comes there. */
  readonly state: "done" | "failed" | "waiting" | "ahead" | "skipped";
  /** Only stations that have a sentence are stepped through. Those ahead or skipped have none. */
  readonly said?: Spoken | undefined;
}

export interface Drawing {
  /** In their order. Without a round all are `ahead`. */
  readonly stations: readonly Station[];
  /** What is said while there is no round. */
  readonly idle: Spoken;
  /** What is wrong at this moment: said once the round has been told. */
  readonly warning?: Spoken | undefined;
  readonly picture: ReactNode;
}
