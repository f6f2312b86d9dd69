import { lazyScenarioRunner } from "../../../engine/scenarios/lazy-runner";
import { historyOf, sessionReader } from "../../../cluster/history/saved-session";
import { reportFault } from "../report-fault";
import type { FromWorker, ScenarioResult, PageRequest } from "../protocol/protocol";
import { RequestError } from "./request-error";

type ScenarioRequest = Extract<PageRequest, { t: "future" }>;

/** Minimum wall time between progress messages. */
const PROGRESS_MS = 100;

/** Runs a scenario to completion synchronously, posting its progress. */
export function runScenarioRequest(
  { text, from, variation, length, seed }: ScenarioRequest,
  clock: () => number,
  post: (news: Extract<FromWorker, { t: "progress" }>) => void,
): ScenarioResult {
  const read = sessionReader.get()(text);
  if (!read.ok) throw new RequestError(read.error);
  const { lines, current } = read.value;
  const history = historyOf(read.value);
  const { config, entries } = history;
  // With another seed, pod names are remapped as for a history from another build.
  const other = seed === undefined ? {} : { config: { ...config, seed }, engine: "", checkpoints: [] };
  const past = {
    history: { ...history, ...other, entries: entries.slice(0, from?.done) },
    time: from?.time ?? lines[current]?.time ?? 0,
  };
  let lastReportAt = -Infinity;
  const run = lazyScenarioRunner.get()(past, variation, length, {
    onFault: reportFault,
    onProgress: (lived, strip) => {
      if (clock() - lastReportAt < PROGRESS_MS) return;
      lastReportAt = clock();
      post({ t: "progress", id: variation.id, progress: { lived, strip: strip() } });
    },
  });
  for (;;) {
    const { done, value } = run.next();
    if (done === true) return value;
  }
}
