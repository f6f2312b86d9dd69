/** The stage's outgoing log: all that a late joiner needs, kept so that it can be republished. */
import { COMPACTION_KEYS, type ClassEntry } from "../../class/entry";
import { MemoryLog } from "../../class/kept-log";
import { splitClassEntry } from "../../class/pieces";
import { useBoard } from "../store/board";
import { useInside } from "../store/inside";
import { lead } from "../store/lockstep";
import { useUi, type UiState } from "../store/ui-store";
import { useViewState } from "../store/view";

export const told = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);

function tell(entry: ClassEntry): void {
  // Entries before the cluster's `begin` have nothing to refer to.
  if (entry.t === "begin" || told.size > 0)
    for (const piece of splitClassEntry(entry)) void told.append(piece);
}

function tellTally(): void {
  const { board, tally } = useBoard.getState();
  const question = board?.question?.id;
  if (question !== undefined && tally !== null) tell({ t: "tally", question, counts: tally });
}

function tellInside(): void {
  const { place, following, told: station } = useInside.getState();
  tell({ t: "inside", inside: { place, following, told: station } });
}

const showsGap = ({ dock }: UiState = useUi.getState()): boolean => dock === "gap";

const tellView = (): void => tell({ t: "view", view: useViewState.getState(), gap: showsGap() });

/** A recall expires after this long, so that republishing the log does not repeat it. */
const CALL_MS = 10_000;

export function callBack(): void {
  tell({ t: "come-back", id: crypto.getRandomValues(new Uint32Array(4)).join("-") });
  const call = told.last;
  setTimeout(() => told.forget(call), CALL_MS);
}

/** Broadcasts this page's changes for as long as it is open. */
export function beginTelling(): void {
  lead((entry) => {
    tell(entry);
    if (entry.t !== "begin") return;
    tell({ t: "board", board: useBoard.getState().board });
    tellTally();
    if (useInside.getState().place) tellInside();
    if (useViewState.getState().view !== "machines" || showsGap()) tellView();
  });
  useViewState.subscribe(tellView);
  useUi.subscribe((now, before) => {
    if (showsGap(now) !== showsGap(before)) tellView();
  });
  useInside.subscribe(tellInside);
  useBoard.subscribe((now, before) => {
    if (now.board !== before.board) tell({ t: "board", board: now.board });
    if (now.tally !== before.tally) tellTally();
  });
}
