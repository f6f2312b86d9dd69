/** The open incident. It follows the navigation's layer, so an address, a menu and Back all take the same path. */
import { incidentNumberIn, MAX_INCIDENT_NUMBER, type Cause } from "../../../../shared/contracts/incidents";
import { checkFailureText, repairMessage, upgradeStageOf } from "../../../i18n/incident-results";
import { incidentMessages } from "../../../i18n/incidents";
import { scoreNamedCause } from "../../../incidents/score-cause";
import { incidentOf } from "../../../incidents/numbers";
import type { CheckOutcome, StudentRun } from "../../../incidents/results";
import { fitsVersion, hadOtherTest, testVersionOf } from "../../../lessons/results/incident-versions";
import { MAX_CAUSE_LENGTH } from "../../../lessons/results/incident-record";
import { useLanguage } from "../../core/actions/language";
import { attempt } from "../../core/actions/requests";
import { loadCatalog, type LoadedCatalog } from "../../core/incidents/catalog-source";
import { checkFollowedRun, checkInBackgroundUntil, followRun } from "../../core/incidents/background-check";
import { incidentRecordOf } from "../../core/incidents/incident-progress";
import { keptIncident, type KeptIncident } from "../../core/incidents/kept-incident";
import { keepWorkersUntil } from "../../core/labs/worker-executor";
import { findLayer, type LayerOf } from "../../core/navigation/layers";
import { closeLayer, getLayer, useNavigation } from "../../core/navigation/navigation";
import { trackWork } from "../../core/scheduling/pending-work";
import { useStage } from "../../core/session/stage";
import { findHiddenLayer } from "../../core/session/stage-reducer";
import { toast } from "../../core/settings/ui-store";
import { progressLoaded, syncProgress, useProgress } from "../../core/progress/progress-store";
import { reviewRun, traceChains } from "./debrief-findings";
import { enterDebrief, enterIncident, leaveIncident, stopFollowing } from "./incident-stage";
import { lockIncident } from "./incident-lock";
import * as store from "./incident-store";
import { rightCauses, unnamedParts, verdictOf, type CauseVerdict } from "./parts/cause-verdict";
import { currentRun, entryCountOf, saveRun } from "./student-run";

const { getState: get } = store.useIncident;

interface Attempt {
  readonly controller: AbortController;
  /** The debrief's chains. Their worker then has the simulation loaded, which takes longer than a check. */
  warmUp?: Promise<readonly CheckOutcome[]>;
  checked?: { readonly run: StudentRun; readonly outcome: CheckOutcome };
}

let current: Attempt = { controller: new AbortController() };

function nextAttempt(): AbortSignal {
  current.controller.abort();
  current = { controller: new AbortController() };
  return current.controller.signal;
}

/** Adds the chains and the review of the run to the debrief, as each becomes known. */
async function completeDebrief({ incident }: store.OpenIncident, debrief: store.DebriefState): Promise<void> {
  const { signal } = current.controller;
  const chains = await (current.warmUp ??= traceChains(incident, signal));
  if (signal.aborted) return;
  store.debriefChanged({ chains });
  if (debrief.review) return;
  const needsTest = debrief.isSolved && !debrief.responses;
  const review = await reviewRun(incident, debrief.run, !needsTest, signal);
  if (!signal.aborted) store.debriefChanged({ review, responses: debrief.responses ?? review.responses });
}

/** Ends the attempt. Without a repair that has passed, the student gives up. */
export async function showDebrief(): Promise<void> {
  const { open, start, debrief } = get();
  const { controller, checked } = current;
  const { signal } = controller;
  if (!open || !start || debrief) return;
  const latest = await currentRun(start);
  if (signal.aborted || get().debrief) return;
  const isUnchanged =
    checked && !checked.outcome.failure && checked.run.entries.length === latest.entries.length;
  const run = isUnchanged ? checked.run : latest;
  stopFollowing();
  saveRun(run);
  store.updateRecord(({ passed, gaveUp }) => ({ finished: true, gaveUp: gaveUp ?? !passed }));
  const begun: store.DebriefState = {
    run,
    isSolved: get().repair?.state === "passed",
    responses: checked?.outcome.responses,
    chains: undefined,
    review: isUnchanged ? checked.outcome : undefined,
    isShown: false,
  };
  store.debriefBegan(begun);
  const completed = completeDebrief(open, begun);
  await enterDebrief(open, start, signal);
  if (!signal.aborted) store.debriefChanged({ isShown: true });
  await completed;
}

function finishIfSolved(): void {
  const { isNamed, repair } = get();
  if (isNamed && repair?.state === "passed")
    attempt(incidentMessages().showDebrief, trackWork(showDebrief()));
}

export function nameCause({ object, field }: Cause): CauseVerdict {
  const { open, start, causes } = get();
  if (!open || !start) return "wrong";
  const { parts } = open.incident;
  const answer = { object: object.slice(0, MAX_CAUSE_LENGTH), field: field.slice(0, MAX_CAUSE_LENGTH) };
  const withAnswer = (known: readonly Cause[]): readonly Cause[] =>
    rightCauses([...known, answer], parts, start);
  const isWhole = (named: readonly Cause[]): boolean => unnamedParts(named, parts, start).length === 0;
  store.updateRecord((record) => {
    // After the debrief, an answer proves nothing.
    if (record.gaveUp !== undefined) return {};
    const stored = withAnswer(record.causes ?? []);
    return {
      answer: record.answer ?? { ...answer, score: scoreNamedCause(answer, open.incident, start) },
      named: record.named || isWhole(stored),
      ...(stored.length > 0 && { causes: stored }),
    };
  });
  const named = withAnswer(causes);
  store.causesNamed(named, isWhole(named));
  finishIfSolved();
  return verdictOf(answer, causes, parts, start);
}

export async function checkMyRepair(): Promise<void> {
  const { open, start, repair } = get();
  const own = current;
  const { signal } = own.controller;
  if (!open || !start || repair?.state === "running") return;
  const { incident } = open;
  store.repairChanged({ state: "running" });
  try {
    const run = await currentRun(start);
    const outcome = await checkFollowedRun({ incident, attempt: { kind: "run", run } }, signal);
    own.checked = { run, outcome };
    if (get().debrief) return store.repairChanged(undefined);
    if (outcome.failure) {
      const message = repairMessage(incident, outcome.failure);
      const isLabel = "step" in outcome.failure && !upgradeStageOf(incident, outcome.failure);
      return store.repairChanged({
        state: "failed",
        message: isLabel ? incidentMessages().repair.expected(message) : message,
      });
    }
    store.updateRecord((record) =>
      record.passed && fitsVersion(incident, record.version) && !hadOtherTest(incident, record)
        ? {}
        : { passed: true, run, retry: get().retry, version: incident.version, test: testVersionOf(incident) },
    );
    store.repairChanged({ state: "passed" });
    finishIfSolved();
  } catch (error) {
    if (signal.aborted) return;
    store.repairChanged(undefined);
    throw error;
  }
}

export const showHint = (): void => store.countHelp(({ hints }) => ({ hints: hints + 1 }));

/** A page that reloads releases its lock within this time. */
const HANDOVER_MS = 1000;

async function waitForLock(open: store.OpenIncident, signal: AbortSignal): Promise<void> {
  const timer = setTimeout(() => {
    if (signal.aborted) return;
    store.lockChanged(true);
    leaveIncident();
  }, HANDOVER_MS);
  await lockIncident(open);
  clearTimeout(timer);
  if (!signal.aborted) store.lockChanged(false);
}

function reopen(): void {
  const layer = getLayer("incident");
  if (layer) follow(layer);
}

/** @param isAgain starts over, although the record has a run */
async function beginAttempt(
  loaded: LoadedCatalog,
  number: number,
  { incident, fault }: KeptIncident,
  signal: AbortSignal,
  isAgain = false,
): Promise<void> {
  const open = { catalog: loaded.key, number, fault, incident };
  store.attemptBegan(loaded, open);
  await waitForLock(open, signal);
  // Another tab may have changed the record until now.
  await syncProgress();
  if (signal.aborted) return;
  // Without a record of its own, the number may have one of a fault that was removed.
  const stored = incidentRecordOf(open) ?? incidentRecordOf({ catalog: loaded.key, number });
  const storedCount = isAgain ? 0 : (entryCountOf(stored?.run) ?? 0);
  store.updateRecord(({ passed }) =>
    isAgain ? { finished: false, ...(!passed && { run: undefined, retry: store.NO_HELP }) } : {},
  );
  const record = store.currentRecord(open);
  store.retryChanged(isAgain ? store.NO_HELP : record.retry);
  const continues = !isAgain && fitsVersion(incident, record.version);
  const opened = await enterIncident(open, continues ? record.run : undefined, signal);
  if (!opened) return;
  if (!opened.ok) {
    store.listShown(loaded, checkFailureText(open.incident, opened.error));
    return leaveIncident();
  }
  const run = await currentRun(opened.value);
  const isLost = storedCount > 0 && run.entries.length === 0;
  if (signal.aborted) return;
  // A slow database may have delivered the run during the setup.
  if ((entryCountOf(store.currentRecord(open).run) ?? 0) > (entryCountOf(record.run) ?? 0)) return reopen();
  if (isLost) toast("info", incidentMessages().notResumed, "");
  store.setupEnded(opened.value);
  if (continues)
    store.causesNamed(rightCauses(record.causes ?? [], incident.parts, opened.value), record.named === true);
  if (continues && record.passed) store.repairChanged({ state: "passed" });
  if (continues && record.finished) return showDebrief();
  keepWorkersUntil(signal);
  current.warmUp ??= traceChains(incident, signal);
  checkInBackgroundUntil(signal, current.warmUp);
  followRun(incident, run);
}

export async function tryAgain(): Promise<void> {
  const { loaded, open } = get();
  if (loaded && open) await beginAttempt(loaded, open.number, open, nextAttempt(), true);
}

async function enter(layer: LayerOf<"incident">): Promise<void> {
  const signal = nextAttempt();
  stopFollowing();
  const loaded = await loadCatalog(layer.catalog);
  // The homework and the records decide the fault in a teacher's own catalog.
  if (loaded?.file) await progressLoaded;
  if (signal.aborted) return;
  const number = incidentNumberIn(layer.number);
  const kept = loaded && number !== undefined && keptIncident(loaded, number);
  if (kept) return beginAttempt(loaded, number, kept, signal);
  const words = incidentMessages().list;
  const badNumber =
    layer.number === "" ? undefined : words.badNumber(layer.number.slice(0, 40), MAX_INCIDENT_NUMBER);
  const error = number === undefined ? badNumber : words.lacksFault(number);
  store.listShown(loaded, loaded ? error : words.unknownCatalog);
  leaveIncident();
}

const follow = (layer: LayerOf<"incident">): void =>
  attempt(incidentMessages().title, trackWork(enter(layer)));

useNavigation.subscribe((state, before) => {
  const layer = findLayer(state, "incident");
  const previous = findLayer(before, "incident");
  // The stage closes and reopens the very layer that it holds.
  const hidden = findHiddenLayer(useStage.getState(), "incident");
  if (layer === previous || (hidden === (layer ?? previous) && get().start && !(layer && previous))) return;
  if (layer?.number && layer.number === previous?.number && layer.catalog === previous.catalog && get().open)
    return;
  if (layer) return follow(layer);
  nextAttempt();
  store.listShown(undefined);
  leaveIncident();
});

// Without Web Locks, another tab can change the run. So can a result file. This tab must not overwrite that.
useProgress.subscribe((progress, before) => {
  const { open, start, debrief } = get();
  if (!open || !start) return;
  const [record, previous] = [progress, before].map((one) => incidentRecordOf(open, one));
  // The progress was deleted, and the next save would bring the run back.
  if (previous && !record) return closeLayer("incident");
  const count = entryCountOf(record?.run);
  if (!debrief && count !== undefined && count !== entryCountOf(previous?.run) && !store.isOwnChange())
    reopen();
});

// Only the built-in catalog has a translation. That has the same version, so the cluster and the verdict stay.
useLanguage.subscribe(({ language }, before) => {
  const key = get().loaded?.key;
  if (key !== "" || language === before.language) return;
  const translate = async (): Promise<void> => {
    const loaded = await loadCatalog(key);
    const { open } = get();
    if (loaded && get().loaded?.key === key && useLanguage.getState().language === language)
      store.textsTranslated(loaded, open && { ...open, incident: incidentOf(loaded.catalog, open.number) });
  };
  attempt(incidentMessages().title, translate());
});

// This module loads after the first layer has opened.
reopen();
