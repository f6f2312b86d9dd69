import { futureLife } from "../../futures/life";
import { historyOf, sessionReader } from "../../sim/cluster/saved";
import { reportFault } from "../report-fault";
import type { FromWorker, Future, PageRequest } from "../protocol/protocol";
import { RequestError } from "./request-error";

export type FutureRequest = Extract<PageRequest, { t: "future" }>;

/** Wall time between two messages on how far it has come, in milliseconds. */
const PROGRESS_MS = 100;

/** Lives a future from its beginning to its end, and does nothing else meanwhile but tell how far it has come. */
export function liveWhole(
  { text, from, variation, length, seed }: FutureRequest,
  clock: () => number,
  post: (news: Extract<FromWorker, { t: "progress" }>) => void,
): Future {
  const read = sessionReader.get()(text);
  if (!read.ok) throw new RequestError(read.error);
  const { lines, current } = read.value;
  const history = historyOf(read.value);
  const { config, entries } = history;
  // Other pods stand in for those that were meant, as in a run of another build.
  const other = seed === undefined ? {} : { config: { ...config, seed }, engine: "", checkpoints: [] };
  const past = {
    history: { ...history, ...other, entries: entries.slice(0, from?.done) },
    time: from?.time ?? lines[current]?.time ?? 0,
  };
  let told = -Infinity;
  const life = futureLife.get()(past, variation, length, {
    onFault: reportFault,
    onProgress: (lived, strip) => {
      if (clock() - told < PROGRESS_MS) return;
      told = clock();
      post({ t: "progress", id: variation.id, progress: { lived, strip: strip() } });
    },
  });
  for (;;) {
    const { done, value } = life.next();
    if (done === true) return value;
  }
}
