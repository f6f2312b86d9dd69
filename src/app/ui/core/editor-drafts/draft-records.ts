/** Reads and writes drafts in the browser's storage, one record per key. */
import { readJson } from "../../../../shared/data/read-json";
import { isRecord, textIn } from "../../../../shared/data/record";
import { unlessThrown } from "../../../../shared/unless-thrown";
import { isFigure } from "../navigation/address";

export interface DraftContent {
  readonly editor: "file" | "kubectl" | "inspector";
  /** Identifies the file or the objects. */
  readonly subject: string;
  /** The subject as the user knows it. */
  readonly name: string;
  readonly text: string;
  /** An object before the edit: kubectl's text, or the inspector's JSON. "" for a file. */
  readonly base: string;
  /** The command that opened the editor; "" for the inspector, and for a file of the workstation. */
  readonly command: string;
  /** The line that opened it, if that command is a shell in a pod or on a machine. */
  readonly input: string;
}

export interface EditorDraft extends DraftContent {
  /** The record's key. */
  readonly id: string;
  /** Wall time, in milliseconds. */
  readonly saved: number;
  /** Session storage survives a reload, but not its tab. */
  readonly storage: "localStorage" | "sessionStorage" | "memory";
}

const PREFIX = "kubarium.draft.";
const FORMAT = 1;
/** A figure runs in another site's page, and stores nothing. */
const STORAGES = isFigure ? [] : (["localStorage", "sessionStorage"] as const);
/** A longer draft would slow down typing. */
const MAX_DRAFT_CHARS = 400_000;

const sizeOf = ({ text, base, command, input }: DraftContent): number =>
  text.length + base.length + command.length + input.length;

/** Undefined for a missing or damaged record, another format, or another feature's key. */
export function readRecord(storage: "localStorage" | "sessionStorage", id: string): EditorDraft | undefined {
  if (!id.startsWith(PREFIX)) return undefined;
  const record = readJson(unlessThrown(() => globalThis[storage].getItem(id)) ?? "");
  if (!isRecord(record) || record["format"] !== FORMAT) return undefined;
  const { format: _, editor, subject, name, text, saved, ...others } = record;
  if (editor !== "file" && editor !== "kubectl" && editor !== "inspector") return undefined;
  if (typeof subject !== "string" || typeof name !== "string" || typeof text !== "string") return undefined;
  if (typeof saved !== "number" || Number.isNaN(new Date(saved).getTime())) return undefined;
  const [base, command, input] = [textIn(record, "base"), textIn(record, "command"), textIn(record, "input")];
  return { ...others, editor, subject, name, text, base, command, input, saved, id, storage };
}

export const readRecords = (): readonly EditorDraft[] =>
  STORAGES.flatMap((storage) =>
    (unlessThrown(() => Object.keys(globalThis[storage])) ?? []).flatMap(
      (id) => readRecord(storage, id) ?? [],
    ),
  );

export function writeRecord(
  { editor, subject, name, text, base, command, input }: DraftContent,
  previous?: EditorDraft,
): EditorDraft {
  const id = PREFIX + crypto.getRandomValues(new Uint32Array(2)).join("-");
  // The draft that this one continues may have members of another version.
  const { id: _id, storage: _storage, ...kept }: Partial<EditorDraft> = previous ?? {};
  const record = { ...kept, editor, subject, name, text, base, command, input, saved: Date.now() };
  const storage = (sizeOf(record) > MAX_DRAFT_CHARS ? [] : STORAGES).find((place) =>
    unlessThrown(() => {
      globalThis[place].setItem(id, JSON.stringify({ format: FORMAT, ...record }));
      return true;
    }),
  );
  return { ...record, id, storage: storage ?? "memory" };
}

export function removeRecord({ id, storage }: EditorDraft): void {
  if (storage !== "memory") unlessThrown(() => globalThis[storage].removeItem(id));
}
