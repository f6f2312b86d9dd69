/** All that this stage tells its class, as a late joiner needs it: kept here, so that it can be told again. */
import { REPLACED, type ClassEntry } from "../../class/entry";
import { KeptLog } from "../../class/kept-log";
import { piecesOf } from "../../class/pieces";
import { useBoard } from "../store/board";
import { useInside } from "../store/inside";
import { lead } from "../store/lockstep";
import { useUi, type UiState } from "../store/ui-store";
import { useViewState } from "../store/view";

export const told = new KeptLog<ClassEntry>(REPLACED.class);

function tell(entry: ClassEntry): void {
  // Before the cluster has begun there is nothing that a lesson could be about.
  if (entry.t === "begin" || told.size > 0) for (const piece of piecesOf(entry)) void told.append(piece);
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

/** After so long nobody is called back any more, also where everything is told anew (ms). */
const CALL_MS = 10_000;

export function callBack(): void {
  tell({ t: "come-back", id: crypto.getRandomValues(new Uint32Array(4)).join("-") });
  const call = told.last;
  setTimeout(() => told.forget(call), CALL_MS);
}

/** Begins to tell what happens on this page, for as long as it is open. */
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
