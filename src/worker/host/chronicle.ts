import type { Cluster } from "../../sim/cluster/cluster";
import type { FromWorker, HistoryEntry, MarkView } from "../protocol/protocol";
import { isAction } from "./actions";
import { shared } from "./branches";
import { deedOf } from "./deeds";
import type { Arrival, Travel } from "./travel";

const FILM_PART = 100;

type News = Extract<FromWorker, { t: "history" | "branches" | "film" }>;

/** Publishes the session's history to the page: entries, action marks, branches and their recordings. */
export class Chronicle {
  readonly #travel: Travel;
  readonly #post: (news: News) => void;
  /** The history as the page knows it. */
  #told: readonly HistoryEntry[] = [];
  #marks: readonly MarkView[] = [];
  /** Number of history entries already scanned for actions. */
  #seen = 0;
  #branchesChanged = false;

  constructor(travel: Travel, post: (news: News) => void) {
    this.#travel = travel;
    this.#post = post;
  }

  get marks(): readonly MarkView[] {
    return this.#marks;
  }

  /** Number of history entries. */
  get done(): number {
    return this.#seen;
  }

  /** Sets the entries that the page already has. */
  recover(entries: readonly HistoryEntry[]): void {
    this.#told = entries;
  }

  /** Publishes a new cluster's history, then each new entry, for which it also calls `onEntry`. */
  begin({ cluster, past, records }: Arrival, entered: () => void): void {
    const { entries } = cluster.history;
    const { branch } = this.#travel;
    const kept = shared(this.#told, entries);
    this.#post({ t: "history", branch, kept, entries: entries.slice(kept) });
    this.#told = entries;
    cluster.onEntry((entry) => {
      entered();
      const place = cluster.history.entries.length - 1;
      this.#post({ t: "history", branch, kept: place, entries: [entry] });
      if (isAction(entry)) this.#travel.noteAction(place, entry);
    });
    if (past !== undefined) this.#tellPast(past, branch);
    if (records !== undefined) this.#post({ t: "branches", branches: this.#travel.view, records });
    this.#marks = [];
    this.#seen = 0;
    this.#branchesChanged = true;
  }

  /** Scans incrementally: most entries of a long history are reads, and most frames add none. */
  lookForActions({ history: { entries } }: Cluster): void {
    const news: MarkView[] = [];
    for (const [at, entry] of entries.slice(this.#seen).entries())
      if (isAction(entry)) news.push({ at: entry.at, deed: deedOf(entry.command), done: this.#seen + at });
    this.#seen = entries.length;
    if (news.length === 0) return;
    this.#marks = [...this.#marks, ...news];
    this.#branchesChanged = true;
  }

  renameBranch(branch: number, name: string): void {
    this.#travel.rename(branch, name);
    this.#branchesChanged = true;
  }

  dropBranch(branch: number): void {
    this.#travel.drop(branch);
    this.#branchesChanged = true;
  }

  tellBranches(): void {
    if (!this.#branchesChanged) return;
    this.#branchesChanged = false;
    this.#post({ t: "branches", branches: this.#travel.view });
  }

  /** Records another branch and sends it to the page. */
  tellFilm(branch: number): void {
    const past = this.#travel.filmOf(branch);
    if (past !== undefined) this.#tellPast(past, branch);
  }

  #tellPast({ scene, moments }: NonNullable<Arrival["past"]>, branch: number): void {
    this.#post({ t: "film", branch, scene, moments: moments.slice(0, FILM_PART) });
    for (let at = FILM_PART; at < moments.length; at += FILM_PART)
      this.#post({ t: "film", branch, moments: moments.slice(at, at + FILM_PART) });
  }
}
