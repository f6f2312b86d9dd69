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
  Conflict: "The object has changed since the cache saw it.",
};
const FROM_CACHE = "It reads the cache, and does not ask the API server.";
const RESTARTS = "The kubelet starts it again. Its variables and its queue are lost.";

export const custom = {
  name: "your controller",
  cache: { title: "Cache", term: "its own copy; may be behind" },
  earlierCache: "as it was during this run",
  queue: { title: "Queue", term: "one key at a time" },
  reconcile: { title: "Your reconcile()", term: "each call that it made, by line" },
  showCode: "Show the code",
  runs: "Runs",
  line: (line: number | undefined) => (line === undefined ? "Your code" : `Line ${line}`),
  earlier: { attempt: "this process has ended", code: "your earlier code" },
  replica: (pod: string, count: number) => `${pod}, one of ${count} copies`,
  firstList: "list: all that exists",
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
    killed: "cut short",
  },
  failedCall: "write failed",
  wrote: (method: string | undefined, count: number) =>
    `${{ create: "created", delete: "deleted", bind: "bound" }[method ?? ""] ?? "wrote"} ${count}`,
  states: {
    absent: markedCaption(
      "Your controller *does not run yet*.",
      "Press Run in the editor to start it as a pod.",
    ),
    starting: markedCaption("Your controller is *starting*.", "Its pod must start, and fill its cache."),
    frozen: markedCaption("Your controller *hangs*.", "Its process is there, and does nothing."),
    crashed: markedCaption("Your controller's container has *ended*.", RESTARTS),
    stopped: markedCaption("Your controller is *stopped*.", "Changes wait in etcd until it runs again."),
  },
  captions: {
    idle: (kind: string) =>
      markedCaption(
        "Your controller has *nothing to do*.",
        kind && `reconcile() runs once for each ${kind}.`,
      ),
    manyWrites: markedCaption(
      "Your controller has *written in many runs*.",
      "This is the newest of them. Each write can trigger another run.",
    ),
    cache: markedCaption("The watch keeps the *cache* up to date.", "get and list read only from there."),
    queue: (key: string) =>
      markedCaption(`The queue hands *${key}* to reconcile().`, "It gets only the name, not what changed."),
    started: markedCaption(
      "Your controller has started, and *lists what exists*.",
      "Each object gets one run, changed or not.",
    ),
    requeued: markedCaption("Your code asked to *run again* now.", "An earlier run returned requeueAfter."),
    get: (line: string, object: string, isFound: boolean) =>
      markedCaption(`${line} ${isFound ? "finds" : "does not find"} *${object}*.`, FROM_CACHE),
    list: (line: string, kind: string, count: number) =>
      markedCaption(`${line} finds *${plural(count, `${kind} object`)}*.`, FROM_CACHE),
    andMore: (object: string, count: number) => `${object} and ${count} more`,
    writes: (line: string, method: keyof typeof WRITES, object: string, node: string | undefined) =>
      markedCaption(`${line} ${WRITES[method]} *${object}*${node ? ` to ${node}` : ""}.`),
    cacheLags: "The cache learns of it only when the watch reports it.",
    notWatched: (kind: string) => `watch does not name ${kind}, so your controller hears nothing of it.`,
    waits: (line: string) => markedCaption(`${line} *waits* for the API server.`),
    unanswered: (line: string) =>
      markedCaption(`${line} gets *no answer*.`, "The write may have been stored, or not."),
    fails: (line: string, reason: string, message: string) =>
      markedCaption(`${line} fails: *${reason}*.`, REASONS[reason] ?? message),
    refused: (line: string) =>
      markedCaption(`${line} fails: *status 500*.`, "The test makes this one write fail. Nothing is stored."),
    crashesAfter: (line: string) =>
      markedCaption(
        `${line} writes, and then the controller *crashes*.`,
        "The test causes this crash. The write is stored, but your code never gets the answer.",
      ),
    throws: (line: string, message: string) => markedCaption(`${line} *throws an error*.`, message),
    retries: (after: number) => `Next try in ${formatShortDuration(after)}.`,
    crashes: (line: string, message: string) => markedCaption(`${line} *crashes the container*.`, message),
    killed: markedCaption(
      "The process ends *in the middle of this run*.",
      "Its variables and its queue are lost.",
    ),
    requeues: (after: number) =>
      markedCaption(
        `reconcile() asks to run *again in ${formatShortDuration(after)}*.`,
        "A change can start it sooner.",
      ),
    ignoresFailure: markedCaption(
      "reconcile() ends *without an error*, though a write failed.",
      "So there is no retry. Only the next change starts it again.",
    ),
    returns: (writes: number) =>
      markedCaption(
        `reconcile() ends *${writes === 0 ? "without a write" : `after ${plural(writes, "write")}`}*.`,
        "It runs again when the watch reports a change.",
      ),
  },
};
