/**
 * An OSC escape sequence that carries text between an editor in a container and the page's editor, through the
 * session's terminal. Other terminals ignore it.
 */
import { readJson } from "../data/read-json";
import { textsIn } from "../data/record";

const [BEGIN, END] = ["\u001b]7770;", "\u0007"];

export const editorMark = (texts: readonly string[]): string => BEGIN + JSON.stringify(texts) + END;

/**
 * Decodes the sequence, or returns undefined if `data` does not start with one. Text after it is for other
 * terminals.
 */
export const textsOfMark = (data: string): readonly string[] | undefined =>
  data.startsWith(BEGIN) ? textsIn(readJson(data.slice(BEGIN.length, data.indexOf(END)))) : undefined;
