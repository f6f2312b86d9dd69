/** All drafts of this browser, and the ones that this tab's editors hold. */
import { create } from "zustand";
import { without } from "../actions/without";
import { isFigure } from "../navigation/address";
import { readRecord, readRecords, removeRecord, writeRecord } from "./draft-records";
import type { DraftContent, EditorDraft } from "./draft-records";

interface DraftsState {
  /** Newest first. */
  readonly drafts: readonly EditorDraft[];
  /** The draft of each open editor, by a key that the editor chooses. */
  readonly held: Readonly<Record<string, EditorDraft>>;
}

export const useEditorDrafts = create<DraftsState>()(() => ({
  drafts: readRecords().toSorted((a, b) => b.saved - a.saved),
  held: {},
}));

const unlist = (id: string): void =>
  useEditorDrafts.setState(({ drafts }) => ({ drafts: drafts.filter((draft) => draft.id !== id) }));

const list = (draft: EditorDraft): void =>
  useEditorDrafts.setState(({ drafts }) => ({ drafts: [draft, ...drafts] }));

export function removeDraft(draft: EditorDraft): void {
  removeRecord(draft);
  unlist(draft.id);
}

/** Continues a draft in an editor, whose next write replaces it. */
export const holdDraft = (editor: string, draft: EditorDraft): void =>
  useEditorDrafts.setState(({ held }) => ({ held: { ...held, [editor]: draft } }));

/** Removes the editor's draft: its text was saved, discarded or changed back. */
export function removeHeldDraft(editor: string): void {
  const { held } = useEditorDrafts.getState();
  const draft = held[editor];
  if (draft === undefined) return;
  removeDraft(draft);
  useEditorDrafts.setState({ held: without(held, editor) });
}

export function writeDraft(editor: string, content: DraftContent): void {
  const previous = useEditorDrafts.getState().held[editor];
  removeHeldDraft(editor);
  const draft = writeRecord(content, previous);
  list(draft);
  holdDraft(editor, draft);
}

/** Another tab may have continued or discarded a draft that is still open in this one. */
function storeAgain(editor: string): void {
  const draft = useEditorDrafts.getState().held[editor];
  if (draft?.storage === "localStorage" && !readRecord(draft.storage, draft.id)) writeDraft(editor, draft);
}

/** The editor has closed, and its draft remains. */
export function releaseDraft(editor: string): void {
  storeAgain(editor);
  useEditorDrafts.setState(({ held }) => ({ held: without(held, editor) }));
}

function handleStorage({ key, newValue }: StorageEvent): void {
  if (key === null || isFigure) return;
  const draft = newValue === null ? undefined : readRecord("localStorage", key);
  unlist(key);
  if (draft) list(draft);
}

function handleBeforeUnload(event: Event): void {
  const { drafts } = useEditorDrafts.getState();
  if (!isFigure && drafts.some(({ storage }) => storage !== "localStorage")) event.preventDefault();
}

// Like the drafts, the listeners outlive the editors.
if (typeof addEventListener === "function") {
  addEventListener("storage", handleStorage);
  addEventListener("beforeunload", handleBeforeUnload);
  addEventListener("pagehide", () => Object.keys(useEditorDrafts.getState().held).forEach(storeAgain));
}
