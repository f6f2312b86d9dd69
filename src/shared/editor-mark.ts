/**
 * How an editor in a container reaches the page's, and the saved text comes back: through the session's terminal, as
 * a sequence (OSC) that other terminals pass over.
 */
import { readJson } from "./read-json";
import { textsIn } from "./record";

const [BEGIN, END] = ["\u001b]7770;", "\u0007"];

export const editorMark = (texts: readonly string[]): string => BEGIN + JSON.stringify(texts) + END;

/** undefined: it is no such mark. What follows one is for other terminals. */
export const textsOfMark = (data: string): readonly string[] | undefined =>
  data.startsWith(BEGIN) ? textsIn(readJson(data.slice(BEGIN.length, data.indexOf(END)))) : undefined;
