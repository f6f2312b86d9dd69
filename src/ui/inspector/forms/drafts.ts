/** Input of the forms, which outlives their panel, and the state of the line that one of them runs. */
import { create } from "zustand";
import { failureText } from "../../actions/requests";
import { without } from "../../actions/without";
import { interruptLine, runLine } from "../../store/run-line";
import { onSessionReset } from "../../store/session-reset";
import type { Value, Values } from "./fields";

export interface Draft {
  /** The object as it was at the first input. The line changes only what differs from it. */
  readonly base?: unknown;
  readonly values: Values;
  readonly isRunning?: boolean;
  /** kubectl's output for the last **Apply**. */
  readonly result?: { readonly isOk: boolean; readonly text: string };
}

const SESSION = "form";

export const NO_DRAFT: Draft = { values: {} };

/** Drafts by the key of their form. */
export const useDrafts = create<Readonly<Record<string, Draft>>>()(() => ({}));

onSessionReset(() => useDrafts.setState({}, true));

const draftOf = (key: string): Draft => useDrafts.getState()[key] ?? NO_DRAFT;

export function enterValue(key: string, object: unknown, id: keyof Values, value: Value): void {
  const { base = object, values, isRunning } = draftOf(key);
  // The two numbers of a budget exclude each other.
  const other =
    id === "minAvailable" ? "budgetMaxUnavailable" : id === "budgetMaxUnavailable" ? "minAvailable" : "";
  if (!isRunning)
    useDrafts.setState({
      [key]: { base, values: { ...without<Value | undefined>(values, other), [id]: value } },
    });
}

export const discardDraft = (key: string): void => useDrafts.setState((drafts) => without(drafts, key), true);

/** Runs a form's line. A failure keeps the input. @returns kubectl's output if it succeeded */
export async function applyDraft(key: string, line: string): Promise<string | undefined> {
  const { base, values } = draftOf(key);
  const running: Draft = { base, values, isRunning: true };
  useDrafts.setState({ [key]: running });
  // A new session has dropped the draft meanwhile.
  const finish = (draft: Draft): void =>
    void (draftOf(key) === running && useDrafts.setState({ [key]: draft }));
  try {
    const { code, output } = await runLine(SESSION, line);
    const result = { isOk: code === 0, text: output.trim() };
    finish(result.isOk ? { values: {}, result } : { base, values, result });
    return result.isOk ? result.text : undefined;
  } catch (error) {
    const text = failureText(error);
    finish({ base, values, ...(text !== undefined && { result: { isOk: false, text } }) });
    return undefined;
  }
}

export const cancelApply = (): Promise<unknown> => interruptLine(SESSION);
