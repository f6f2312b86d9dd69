/** A student's work in this tab: the stored entries, with the changes that are not yet stored on top of them. */
import { create } from "zustand";
import type { IncidentRecord } from "../../../lessons/results/incident-record";
import type { LabRecord } from "../../../lessons/results/lab-record";
import type { LessonRecords } from "../../../lessons/results/record";
import { publishCourseBegun } from "../navigation/lesson-request";
import { trackWork } from "../scheduling/pending-work";
import type { StorageFault } from "../settings/storage-fault";
import { overlay, valuesOf, type Entries, type Entry, type LessonPosition } from "./entries";
import { clearLegacyKeys, readLegacyEntries } from "./legacy-keys";
import {
  joinChanges,
  knownEntries,
  NO_CHANGES,
  otherTabs,
  stashChanges,
  syncDatabase,
  type Changes,
} from "./progress-database";

/** After this time, features open without the database. Its work appears when it responds. */
const TIMEOUT_MS = 5000;

export interface Progress {
  /** The ids of the lessons, in the order in which they were finished. */
  readonly done: readonly string[];
  /** Of built-in lessons only. */
  readonly records: LessonRecords;
  /** The position to resume at. */
  readonly place: LessonPosition | null;
  /** The course of the latest lesson; "" if it is unknown. */
  readonly course: string;
  /** The items of the latest homework link. */
  readonly assignment: readonly string[];
  /** The name in the result that was last saved or continued. */
  readonly name: string | undefined;
  /** The id in the student's results; undefined until one is saved or continued. */
  readonly student: string | undefined;
  readonly labs: readonly LabRecord[];
  /** The number of opened hints, by `LAB/TASK`. */
  readonly hints: ReadonlyMap<string, number>;
  /** The one that was changed last is the last. */
  readonly incidents: readonly IncidentRecord[];
  /** The numbers of each item of a homework. */
  readonly assigned: ReadonlyMap<string, readonly number[]>;
  /** The units whose article was read to its end. */
  readonly read: readonly string[];
  /** The units in whose article the reader has a place. */
  readonly reading: readonly string[];
  /** The key of the part of the course that was opened or read last; "" if there is none. */
  readonly latest: string;
  /** For each unit, the numbers of the incidents that it has drawn. */
  readonly drawn: ReadonlyMap<string, readonly number[]>;
}

function latestPartOf(entries: Entries): string {
  const key = [...entries.keys()].findLast((one) => /^(?:read|latest)\//.test(one));
  const unit = key?.startsWith("read/") ? key.slice("read/".length) : undefined;
  return unit === undefined ? (valuesOf(entries, "latest").get("") ?? "") : `${unit}/article`;
}

const progressOf = (entries: Entries): Progress => ({
  done: [...valuesOf(entries, "done").keys()],
  records: Object.fromEntries(valuesOf(entries, "lesson")),
  place: valuesOf(entries, "place").get("") ?? null,
  course: valuesOf(entries, "course").get("") ?? "",
  assignment: valuesOf(entries, "assignment").get("") ?? [],
  name: valuesOf(entries, "name").get(""),
  student: valuesOf(entries, "student").get(""),
  labs: [...valuesOf(entries, "lab").values()],
  hints: valuesOf(entries, "hints"),
  incidents: [...valuesOf(entries, "incident").values()],
  assigned: valuesOf(entries, "assigned"),
  read: [...valuesOf(entries, "read").keys()],
  reading: [...valuesOf(entries, "reading")].flatMap(([unit, place]) => (place ? unit : [])),
  latest: latestPartOf(entries),
  drawn: valuesOf(entries, "drawn"),
});

interface ProgressState extends Progress {
  /** The database has responded, failed or timed out. */
  readonly isLoaded: boolean;
  /** Set while the stored work cannot be read, or the latest changes cannot be stored. */
  readonly fault: StorageFault | undefined;
}

let stored: Entries = new Map();
let pending: Changes = NO_CHANGES;
/** Tells a deletion that was requested during a write from the one in that write. */
let clearCount = 0;
/** Empty once it is merged, since another tab may delete the progress afterwards. */
let legacy = readLegacyEntries();

export const useProgress = create<ProgressState>()(() => ({
  ...progressOf(stored),
  isLoaded: false,
  fault: undefined,
}));

/** A change that the database refuses still holds in this tab. */
export const currentEntries = (): Entries => overlay(pending.clears ? new Map() : stored, pending.entries);

function publish(status?: Pick<ProgressState, "isLoaded" | "fault">): void {
  const progress = progressOf(currentEntries());
  const shown = useProgress.getState().assignment;
  // A tab keeps the homework that it shows, whichever another tab has opened since.
  const isOwn = pending.entries.some(([key]) => key === "assignment/");
  const follows = isOwn || shown.length === 0 || progress.assignment.length === 0;
  if (status || useProgress.getState().isLoaded) publishCourseBegun(progress.latest !== "");
  useProgress.setState({ ...progress, assignment: follows ? progress.assignment : shown, ...status });
}

async function write(): Promise<void> {
  const sent = pending;
  const sentLegacy = legacy;
  const sentClearCount = clearCount;
  const { entries, refused, fault } = await syncDatabase(sent, sentLegacy);
  stored = entries;
  const isWritten = (entry: Entry): boolean => sent.entries.includes(entry) && !refused.includes(entry);
  if (!fault) {
    if (legacy === sentLegacy) legacy = [];
    const clears = pending.clears && clearCount !== sentClearCount;
    pending = { clears, entries: pending.entries.filter((entry) => !isWritten(entry)) };
  }
  const isRefused = pending.entries.some((entry) => refused.includes(entry));
  publish({ isLoaded: true, fault: fault ?? (isRefused ? "other-version" : undefined) });
}

/** The write that has not begun, which takes all changes until then, and the one before it. */
let queued: Promise<void> | undefined;
let running: Promise<void> = Promise.resolve();

function queueWrite(): Promise<void> {
  queued ??= running = running.then(() => {
    queued = undefined;
    return write();
  });
  return queued;
}

/** Stores this tab's changes, and reads those of other tabs. Never rejects, and never waits long. */
export function syncProgress(): Promise<void> {
  const written = queueWrite();
  if (useProgress.getState().fault === "unavailable") return Promise.resolve();
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      stored = knownEntries(legacy).entries;
      publish({ isLoaded: true, fault: "unavailable" });
      resolve();
    }, TIMEOUT_MS);
    void written.finally(() => clearTimeout(timer)).then(resolve);
  });
}

function change(changes: Changes): void {
  pending = joinChanges(pending, changes);
  publish();
  void trackWork(syncProgress());
}

/** Shows the entries at once, and merges them into the stored ones. */
export function saveProgress(...changes: readonly Entry[]): void {
  // Each replaces the pending entry of its key, so it has to include that.
  const entries = overlay(currentEntries(), changes);
  change({ clears: false, entries: changes.map(([key]) => [key, entries.get(key)]) });
}

export function clearProgress(): void {
  clearLegacyKeys();
  legacy = [];
  clearCount++;
  change({ clears: true, entries: [] });
}

/** Await it before you decide something from the progress. A component renders again when it has loaded. */
export const progressLoaded = trackWork(syncProgress());

otherTabs?.addEventListener("message", () => void syncProgress());
// A frozen page misses the messages, and so does a file in WebKit.
for (const type of ["focus", "pageshow"]) globalThis.addEventListener?.(type, () => void syncProgress());
globalThis.addEventListener?.("pagehide", () => stashChanges(pending));
