/** Editor state: the open file, and an unsaved draft that can be restored. */
import { create } from "zustand";

export interface Editing {
  readonly name: string;
  readonly text: string;
  /** The command that reopens the file. */
  readonly line: () => string;
  /** Receives the saved text, or null if closed without saving. */
  readonly done: (saved: string | null) => void;
}

interface EditingState {
  readonly editing: Editing | null;
  /** Unsaved changes, and the command that opened the editor. */
  readonly lost: (Pick<Editing, "name" | "line"> & { readonly draft: string }) | null;
}

export const useEditing = create<EditingState>()(() => ({ editing: null, lost: null }));

/** Initial content for the next editor of this file. */
let restoredDraft: { readonly name: string; readonly draft: string } | null = null;

/** The restored draft if there is one, otherwise the file's text. */
export function initialText({ name, text }: Editing): string {
  if (restoredDraft === null || !sameFile(restoredDraft.name, name)) return text;
  const { draft } = restoredDraft;
  restoredDraft = null;
  return draft;
}

/** `kubectl edit` names a new temporary file each time; only the number differs. */
const sameFile = (a: string, b: string): boolean => a.replace(/\d+/g, "") === b.replace(/\d+/g, "");

/** Preserves the draft across a remount of the editor. */
export function keepDraft({ name }: Editing, draft: string): void {
  if (useEditing.getState().editing?.name === name) restoredDraft = { name, draft };
}

export const openEditor = (editing: Editing): void => useEditing.setState({ editing, lost: null });

export function save(text: string): void {
  const { editing } = useEditing.getState();
  useEditing.setState({ editing: null, lost: null });
  editing?.done(text);
}

/** Closes without saving. Changes can be restored. */
export function closeUnsaved(draft: string, changed: boolean): void {
  const { editing } = useEditing.getState();
  useEditing.setState({ editing: null, lost: editing && changed ? { ...editing, draft } : null });
  editing?.done(null);
}

/** Closes the editor when the command that opened it has exited. */
export const dropEditor = (): void => useEditing.setState({ editing: null });

export function restoreDraft(): void {
  restoredDraft = useEditing.getState().lost;
  useEditing.setState({ lost: null });
}

export const discardDraft = (): void => useEditing.setState({ lost: null });
