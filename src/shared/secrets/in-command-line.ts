/** Finds secret values in a shell's command line, which may also pass one on through a pipe or a variable. */
import { secretSpansInText } from "./in-text";
import { groupSpans, HIDDEN, replaceSpans, valuesAt, type Span } from "./spans";

/** A shell word, whose last quote may be closed on a later line. */
const WORD = String.raw`(?:'[^']*'?|"(?:\\.|[^"\\])*"?|[$<]\([^)]*\)?|\x60[^\x60]*\x60?|\\.|[^\s'"|;&])+`;
/** The text between two operators. */
const COMMAND = new RegExp(String.raw`(?:${WORD}|\s)+`, "g");
const VALUE_FLAG = new RegExp(
  String.raw`\s(?:--from-literal[= ]\s*(?:[\w.-]+=)?|--patch[= ]\s*|-p[= ]?\s*)(${WORD})`,
  "dg",
);
const INLINE_INPUT = /<<<\s*(.*)|<\((.*)\)|<\((.*)/dg;
/** The value of an assignment, or the arguments of a program. */
const ARGUMENTS = /^\s*(?:\w+=|\S+\s+)(\S(?:.*\S)?)/dg;

const NAMES_SECRET = /[\s/]secrets?(?![\w-])|\bkind\W+Secret\b/i;
const WRITES =
  /\b(?:create(?! (?:cluster)?role)|patch|apply|replace|edit)\b|\bkind\W+Secret\b|\bcurl\b.*\s(?:-d|--data|--json)/;
const READS_PASSWORD =
  /--password-stdin|\|\s*(?:sudo )?(?:chpasswd|passwd|htpasswd|kubeseal)\b|\bsudo -S\b|> *[\w./~-]*passwor[dt]/;
/** Programs whose arguments are no data for the next one. */
const KNOWN_PROGRAM = /^\s*(?:sudo\s+)?(?:k|kubectl|helm|docker|base64|cat|cd|grep|sleep)\s/;

function spansInCommand(command: string): readonly Span[] {
  if (!KNOWN_PROGRAM.test(command)) return groupSpans(command, ARGUMENTS);
  return [
    ...groupSpans(command, INLINE_INPUT),
    ...(NAMES_SECRET.test(command) ? groupSpans(command, VALUE_FLAG) : []),
  ];
}

/** If the line writes a Secret or reads a password, any other program in it may supply the value. */
function suppliedSpans(text: string): readonly Span[] {
  // The content of a here-document is read as a file, and says nothing about the line that opens it.
  const [script = ""] = text.split(/(?<=(?<!<)<<(?!<).{0,200})\n/, 1);
  if (!READS_PASSWORD.test(script) && !(NAMES_SECRET.test(script) && WRITES.test(script))) return [];
  return [...script.matchAll(COMMAND)].flatMap(({ 0: command, index }) =>
    spansInCommand(command).map(({ from, to }) => ({ from: index + from, to: index + to })),
  );
}

const spansIn = (line: string): readonly Span[] => [...secretSpansInText(line), ...suppliedSpans(line)];

/** The secret values of a command line and its here-documents, as they are written there. */
export const secretsInCommandLine = (line: string): readonly string[] => valuesAt(line, spansIn(line));

export const hideSecretsInCommandLine = (line: string): string =>
  replaceSpans(line, spansIn(line), () => HIDDEN);
