/** English messages for the inside view of the user's controller. */
import { markedCaption } from "../../marked-caption";
import { formatShortDuration } from "../../span";
import { plural } from "../plural";

const WRITES = {
  create: "creates",
  update: "updates",
  patch: "patches",
  patchStatus: "writes the status of",
  delete: "deletes",
  bind: "binds",
};
const REASONS: Readonly<Record<string, string>> = {
  AlreadyExists: "That name is taken. The cache may not show the object yet.",
  Conflict: "The object has changed since it was cached.",
};
const FROM_CACHE = "The call reads from the cache, not from the API server.";
const RESTARTS = "The kubelet restarts it. Its variables and its queue are lost.";

export const custom = {
  name: "your controller",
  cache: { title: "Cache", term: "local; may be stale" },
  earlierCache: "as it was during this run",
  queue: { title: "Queue", term: "one key at a time" },
  reconcile: { title: "Your reconcile()", term: "each call that it made, by line" },
  showCode: "Show the code",
  runs: "Runs",
  line: (line: number | undefined) => (line === undefined ? "Your code" : `Line ${line}`),
  earlier: { attempt: "this process has exited", code: "your earlier code" },
  replica: (pod: string, count: number) => `${pod}, one of ${count} replicas`,
  firstList: "list: all objects",
  noChange: "watch: nothing new",
  behind: (missed: number) => `watch: ${plural(missed, "change")} behind`,
  found: "found",
  foundCount: (count: number) => `${count} found`,
  stored: "done",
  storedThenCrash: "stored, then a crash",
  again: (after: number) => `again in ${formatShortDuration(after)}`,
  outcomes: {
    running: "running",
    returned: "nothing",
    threw: "error",
    crashed: "crash",
    killed: "killed",
  },
  failedCall: "write failed",
  wrote: (method: string | undefined, count: number) =>
    `${{ create: "created", delete: "deleted", bind: "bound" }[method ?? ""] ?? "wrote"} ${count}`,
  states: {
    absent: markedCaption(
      "Your controller *is not running yet*.",
      "Press Run in the editor to start it as a pod.",
    ),
    starting: markedCaption("Your controller is *starting*.", "Its pod must start, and fill its cache."),
    frozen: markedCaption("Your controller *hangs*.", "Its process exists, but does not respond."),
    crashed: markedCaption("Your controller's container has *exited*.", RESTARTS),
    stopped: markedCaption(
      "Your controller is *stopped*.",
      "Changes are not reconciled until it runs again.",
    ),
  },
  captions: {
    idle: (kind: string) =>
      markedCaption(
        "Your controller has *nothing to do*.",
        kind && `reconcile() runs once for each ${kind}.`,
      ),
    manyWrites: markedCaption(
      "Your controller has *written in many runs*.",
      "This is the latest run. Each write can trigger another run.",
    ),
    cache: markedCaption("The watch keeps the *cache* up to date.", "get and list read only from the cache."),
    queue: (key: string) =>
      markedCaption(`The queue passes *${key}* to reconcile().`, "It gets only the name, not what changed."),
    started: markedCaption(
      "Your controller has started, and *lists all objects*.",
      "Each object is reconciled once, even if it has not changed.",
    ),
    requeued: markedCaption("Your code asked to *run again* now.", "An earlier run returned requeueAfter."),
    get: (line: string, object: string, isFound: boolean) =>
      markedCaption(`${line} ${isFound ? "finds" : "does not find"} *${object}*.`, FROM_CACHE),
    list: (line: string, kind: string, count: number) =>
      markedCaption(`${line} finds *${plural(count, `${kind} object`)}*.`, FROM_CACHE),
    andMore: (object: string, count: number) => `${object} and ${count} more`,
    writes: (line: string, method: keyof typeof WRITES, object: string, node: string | undefined) =>
      markedCaption(`${line} ${WRITES[method]} *${object}*${node ? ` to ${node}` : ""}.`),
    cacheLags: "The cache is updated only when the watch event arrives.",
    notWatched: (kind: string) => `watch does not include ${kind}, so your controller is not notified.`,
    waits: (line: string) => markedCaption(`${line} *waits* for the API server.`),
    unanswered: (line: string) =>
      markedCaption(`${line} gets *no response*.`, "The write may or may not have been stored."),
    fails: (line: string, reason: string, message: string) =>
      markedCaption(`${line} fails: *${reason}*.`, REASONS[reason] ?? message),
    refused: (line: string) =>
      markedCaption(`${line} fails: *status 500*.`, "The test makes this one write fail. Nothing is stored."),
    crashesAfter: (line: string) =>
      markedCaption(
        `${line} writes, and then the controller *crashes*.`,
        "The test causes this crash. The write is stored, but your code never gets the response.",
      ),
    throws: (line: string, message: string) => markedCaption(`${line} *throws an error*.`, message),
    retries: (after: number) => `Retrying in ${formatShortDuration(after)}.`,
    crashes: (line: string, message: string) => markedCaption(`${line} *crashes the container*.`, message),
    killed: markedCaption(
      "The process exits *in the middle of this run*.",
      "Its variables and its queue are lost.",
    ),
    requeues: (after: number) =>
      markedCaption(
        `reconcile() asks to run *again in ${formatShortDuration(after)}*.`,
        "A change can start it sooner.",
      ),
    ignoresFailure: markedCaption(
      "reconcile() returns *without an error*, though a write failed.",
      "It is not retried until the next change.",
    ),
    returns: (writes: number) =>
      markedCaption(
        `reconcile() returns *${writes === 0 ? "without a write" : `after ${plural(writes, "write")}`}*.`,
        "It runs again when the watch reports a change.",
      ),
  },
};
