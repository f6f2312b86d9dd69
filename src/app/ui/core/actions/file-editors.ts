/** The editors of the user's files, which take an edit before the inspector does. */
import type { FieldToCheck } from "../../../../shared/contracts/request-trace";
import type { Entity } from "../navigation/entity-mark";
import { inspect } from "../navigation/navigation";

interface FileEditor {
  /** Returns whether it has taken the edit. */
  readonly showField: (check: FieldToCheck) => boolean;
  /** Set if the editor replaces all others, as in a watched test of the user's files. */
  readonly showEntity?: (entity: Entity) => void;
}

const fileEditors = new Set<FileEditor>();

/** Sends edits to the user's files, since the next Apply or test would ignore a change in the inspector. */
export function registerFileEditor(editor: FileEditor): () => void {
  fileEditors.add(editor);
  return () => void fileEditors.delete(editor);
}

const soleEditor = (): FileEditor | undefined => [...fileEditors].find(({ showEntity }) => showEntity);

export const editsOnlyFiles = (): boolean => soleEditor() !== undefined;

export function editEntity(entity: Entity | null): void {
  const show = soleEditor()?.showEntity;
  if (show && entity) show(entity);
  else inspect(entity, "edit");
}

export const showFieldInFile = (check: FieldToCheck): boolean =>
  [soleEditor(), ...fileEditors].some((editor) => editor?.showField(check));
