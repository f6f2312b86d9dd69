/** The user's texts, saved in this browser after each change. */
import { create } from "zustand";
import { readJson } from "../../../../shared/data/read-json";
import { listIn } from "../../../../shared/data/record";
import { unlessThrown } from "../../../../shared/unless-thrown";
import { EXERCISE_CHOICES, type ExerciseChoice } from "../../core/navigation/layers";
import { requestPersistence } from "../../core/settings/persistent-storage";
import { hasLaterFormat } from "../../core/settings/storage-fault";
import { readStored, removeStored, writeStored } from "./drafts-database";

/** The code of an exercise, or the sample manifests of "own". */
export type DraftId = ExerciseChoice | "samples";

interface Draft {
  readonly text: string;
  /** Texts that were replaced as a whole, oldest first. */
  readonly backups: readonly string[];
  /** Session storage survives a reload, and serves when local storage is full or blocked. */
  readonly storage: "localStorage" | "sessionStorage" | "memory";
}

export const DRAFT_IDS: readonly DraftId[] = [...EXERCISE_CHOICES, "samples"];
const keyOf = (id: DraftId): string => `kubarium.controller.${id}`;

function load(id: DraftId): Draft | undefined {
  // An entry in session storage exists only while it is the newer one.
  for (const storage of ["sessionStorage", "localStorage"] as const) {
    const stored = unlessThrown<unknown>(() => JSON.parse(globalThis[storage].getItem(keyOf(id)) ?? "[]"));
    const [text, ...backups] = Array.isArray(stored) ? stored.filter((item) => typeof item === "string") : [];
    if (text !== undefined) return { text, backups, storage };
  }
  return undefined;
}

export const useDrafts = create<Partial<Record<DraftId, Draft | undefined>>>()(() =>
  Object.fromEntries(DRAFT_IDS.map((id) => [id, load(id)])),
);

const backupsOf = (id: DraftId): readonly string[] => useDrafts.getState()[id]?.backups ?? [];

export function saveDraft(id: DraftId, text: string, backups: readonly string[] = backupsOf(id)): void {
  const storage = (["localStorage", "sessionStorage"] as const).find((name) =>
    unlessThrown(() => {
      const stored = globalThis[name].getItem(keyOf(id));
      if (hasLaterFormat(stored)) return false;
      const unknown = listIn(readJson(stored ?? "[]")).filter((item) => typeof item !== "string");
      globalThis[name].setItem(keyOf(id), JSON.stringify([text, ...backups, ...unknown]));
      return true;
    }),
  );
  if (storage === "localStorage") unlessThrown(() => sessionStorage.removeItem(keyOf(id)));
  useDrafts.setState({ [id]: { text, backups, storage: storage ?? "memory" } });
  void writeStored(id, [text, ...backups]);
  void requestPersistence();
}

/** Restores a draft that only its copy has, and copies one that an earlier version has stored. */
async function syncWithDatabase(id: DraftId): Promise<void> {
  const [text, ...backups] = await readStored(id);
  const draft = readDraft(id);
  if (draft) await writeStored(id, [draft.text, ...draft.backups]);
  else if (text !== undefined) saveDraft(id, text, backups);
}

export const draftsRestored: Promise<unknown> = Promise.all(DRAFT_IDS.map(syncWithDatabase));

/** Replaces a draft and keeps its text as a backup, unless that is one of the `builtIn` texts. */
export function replaceDraft(id: DraftId, text: string, builtIn: readonly (string | undefined)[]): void {
  const versions = new Set([...backupsOf(id), useDrafts.getState()[id]?.text ?? ""]);
  saveDraft(
    id,
    text,
    [...versions].filter((version) => ![text, "", ...builtIn].includes(version)),
  );
}

export async function removeDraft(id: DraftId): Promise<void> {
  await draftsRestored;
  for (const name of ["localStorage", "sessionStorage"] as const)
    unlessThrown(
      () => hasLaterFormat(globalThis[name].getItem(keyOf(id))) || globalThis[name].removeItem(keyOf(id)),
    );
  useDrafts.setState({ [id]: undefined });
  await removeStored(id);
}

/** Also has the changes of other tabs while the editor is closed. */
export function readDraft(id: DraftId): Draft | undefined {
  const known = useDrafts.getState()[id];
  return known?.storage === "memory" ? known : load(id);
}

/** Syncs drafts from other tabs, so that typing in a stale tab does not overwrite their changes. */
function handleStorage({ key, newValue }: StorageEvent): void {
  const id = DRAFT_IDS.find((candidate) => keyOf(candidate) === key);
  if (id && newValue && useDrafts.getState()[id]?.storage !== "memory")
    useDrafts.setState({ [id]: load(id) });
}

function handleBeforeUnload(event: Event): void {
  if (DRAFT_IDS.some((id) => useDrafts.getState()[id]?.storage === "memory")) event.preventDefault();
}

/** Registers the listeners; safe to call repeatedly. Like the drafts, they outlive the editor. */
export function addDraftListeners(): void {
  addEventListener("storage", handleStorage);
  addEventListener("beforeunload", handleBeforeUnload);
}
