/** Runs commands in the lesson's own shell session, for scripted moves and for checks that call `kubectl`. */
import { LESSON_SESSION } from "../../../../shared/contracts/shell-sessions";
import { EVIDENCE_SESSION } from "../../../../shared/contracts/shell-sessions";
import type { LineResult, MoveMode } from "../../../lessons/judge/run-moves";
import { demonstrate } from "../session/demonstration";
import { onSessionReset } from "../session/session-reset";
import { send, type Origin } from "../session/session-transport";
import { onTerminalEvent } from "../session/terminal-events";

export { LESSON_SESSION, type LineResult, type MoveMode };
const WIDTH = 160;
const MAX_OUTPUT_CHARS = 4000;
/** Virtual microseconds after which a check reruns its command. */
const CACHE_TTL = 3_000_000;

/** Output so far of the lesson's running command. */
let printed = "";
let stdout = "";
let learnerOutput = "";
/** Length of the output already echoed to the terminal. Undefined if the command is hidden. */
let shown: number | undefined;

function showUpTo(end: number): void {
  if (shown === undefined || end <= shown) return;
  demonstrate({ t: "answer", text: printed.slice(shown, end).replace(/\n$/, "") });
  shown = end;
}

/** The recent output of the learner's commands and of the moves that stand for them, and the length of all of it. */
let transcript = { tail: "", length: 0 };
const MAX_TRANSCRIPT_CHARS = 100_000;
/** True while the lesson's shell runs a command in the mode `hidden`. */
let isHidden = true;

export const transcriptLength = (): number => transcript.length;

/** The output since the transcript had this length. */
export const printedSince = (start: number): string =>
  start < transcript.length ? transcript.tail.slice(start - transcript.length) : "";

onTerminalEvent((news) => {
  if (news.session === EVIDENCE_SESSION) return;
  if (news.t === "output" && !(news.session === LESSON_SESSION && isHidden))
    transcript = {
      tail: (transcript.tail + news.text).slice(-MAX_TRANSCRIPT_CHARS),
      length: transcript.length + news.text.length,
    };
  if (news.session === LESSON_SESSION) {
    if (news.t === "output") printed += news.text;
    if (news.t === "output" && news.stream === "out") stdout += news.text;
    showUpTo(printed.lastIndexOf("\n") + 1);
  } else if (news.t === "started") learnerOutput = "";
  // Errors appear early, so the start of a long output is enough.
  else if (news.t === "output" && learnerOutput.length < MAX_OUTPUT_CHARS) learnerOutput += news.text;
});

/** Output of the learner's last command. */
export const lastLearnerOutput = (): string => learnerOutput;

/** Commands run one at a time. */
let queue: Promise<unknown> = Promise.resolve();

export const originOf = (mode: MoveMode): Origin => (mode === "setup" ? "lesson" : "move");

/** @param isCheck the line only observes, so it is no action even if it could change something, as `exec` can */
export function typeLine(line: string, mode: MoveMode = "hidden", isCheck = false): Promise<LineResult> {
  const isShown = mode === "shown";
  const typed = queue.then(async () => {
    printed = "";
    stdout = "";
    isHidden = mode === "hidden";
    shown = isShown ? 0 : undefined;
    if (isShown) demonstrate({ t: "line", text: line.replace(/ \|\| true$/, "") });
    const { code, pipeCodes } = await send(
      {
        t: "shell",
        session: LESSON_SESSION,
        line,
        width: WIDTH,
        ...(mode === "setup" && { setup: true }),
        ...(isCheck && { hidden: true }),
      },
      isCheck ? "lesson" : originOf(mode),
    );
    showUpTo(printed.length);
    return { code, pipeCodes, printed, stdout };
  });
  queue = typed.catch(() => undefined);
  return typed;
}

const outputCache = new Map<string, { result: LineResult | undefined; at: number; isPending: boolean }>();

export function clearOutputCache(): void {
  outputCache.clear();
  learnerOutput = "";
}
onSessionReset(clearOutputCache);

/** Returns a command's cached output, and reruns it in the background if that is stale. */
export function cachedOutputOf(line: string, time: number): LineResult | undefined {
  const cached = outputCache.get(line);
  if (cached?.isPending || (cached !== undefined && time >= cached.at && time < cached.at + CACHE_TTL))
    return cached.result;
  const entry = { result: cached?.result, at: time, isPending: true };
  outputCache.set(line, entry);
  void typeLine(line, "hidden", true)
    .then((typed) => (entry.result = typed))
    .catch(() => undefined)
    .finally(() => (entry.isPending = false));
  return entry.result;
}
