/** Runs commands in the lesson's own shell session, for scripted moves and for checks that call `kubectl`. */
import { demonstrate } from "../store/demonstration";
import { send } from "../store/session";
import { onTerminalNews } from "../store/terminal-news";

const SESSION = "lesson";
const WIDTH = 160;
const LONGEST = 4000;
/** Virtual microseconds after which a check reruns its command. */
const AGAIN = 3_000_000;

/** Output so far of the lesson's running command. */
let printed = "";
let learned = "";
/** Length of the output already echoed to the terminal. Undefined if the command is hidden. */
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
  // Errors appear early, so the start of a long output is enough.
  else if (news.t === "output" && learned.length < LONGEST) learned += news.text;
});

/** Output of the learner's last command. */
export const printedLast = (): string => learned;

/** Commands run one at a time. */
let turn: Promise<unknown> = Promise.resolve();

/** Exit code and output of a command. */
interface Typed {
  readonly code: number;
  readonly printed: string;
}

/** @param isShown echo the command and its output in the page's terminal */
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

/** Returns a command's cached output, and reruns it in the background if that is stale. */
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
