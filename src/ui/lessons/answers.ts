/** What lines print at the lesson's own terminal: for moves, and for checks that ask `kubectl`. */
import { demonstrate } from "../store/demonstration";
import { send } from "../store/session";
import { onTerminalNews } from "../store/terminal-news";

const SESSION = "lesson";
const WIDTH = 160;
const LONGEST = 4000;
/** A check asks again after this much of the cluster's time. */
const AGAIN = 3_000_000;

/** What the line that runs has printed so far; and the learner's last one. */
let printed = "";
let learned = "";
/** So much of what was printed stands in the terminal; undefined: this line is not shown. */
let shown: number | undefined;

function showUpTo(end: number): void {
  if (shown === undefined || end <= shown) return;
  demonstrate({ t: "answer", text: printed.slice(shown, end).replace(/\n$/, "") });
  shown = end;
}

onTerminalNews((news) => {
  if (news.session === SESSION) {
    if (news.t === "output") printed += news.text;
    showUpTo(printed.lastIndexOf("\n") + 1);
  } else if (news.t === "started") learned = "";
  // A mistake is told at once: of a long answer the beginning is enough.
  else if (news.t === "output" && learned.length < LONGEST) learned += news.text;
});

/** What the learner's last line has printed. */
export const printedLast = (): string => learned;

/** One after the other, as at every terminal. */
let turn: Promise<unknown> = Promise.resolve();

/** How a line ended: 0 when it did what it should. */
interface Typed {
  readonly code: number;
  readonly printed: string;
}

/** @param isShown the line and its answer appear in the terminal of the page */
export function typeLine(line: string, isShown = false): Promise<Typed> {
  const typed = turn.then(async () => {
    printed = "";
    shown = isShown ? 0 : undefined;
    if (isShown) demonstrate({ t: "line", text: line.replace(/ \|\| true$/, "") });
    const { code } = await send({ t: "shell", session: SESSION, line, width: WIDTH });
    showUpTo(printed.length);
    return { code, printed };
  });
  turn = typed.catch(() => undefined);
  return typed;
}

const answers = new Map<string, { text: string | undefined; at: number; asking: boolean }>();

export function forgetAnswers(): void {
  answers.clear();
  learned = "";
}

/** What a line printed when it was last asked; asks again if that was a while ago. */
export function answerOf(line: string, time: number): string | undefined {
  const known = answers.get(line);
  if (known?.asking || (known !== undefined && time >= known.at && time < known.at + AGAIN))
    return known.text;
  const entry = { text: known?.text, at: time, asking: true };
  answers.set(line, entry);
  void typeLine(line)
    .then((typed) => (entry.text = typed.printed))
    .catch(() => undefined)
    .finally(() => (entry.asking = false));
  return entry.text;
}
