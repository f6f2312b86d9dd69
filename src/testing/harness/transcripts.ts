/** Human-readable transcripts of real tools' output. `userland/testdata/answers.txt` describes the format. */

/** A command line and its result. */
export interface Transcript {
  readonly line: string;
  readonly out: string;
  readonly err: string;
  readonly code: number;
  /** If set, the simulated tools reject the command with a message that contains this text. */
  readonly refusal: string | undefined;
}

/** A transcript, heading or comment. */
export type TranscriptItem = Transcript | string;

/** Replaces invisible characters, except tabs, with control pictures: ␛ is Escape, ␠ a trailing space. */
const pictured = (text: string): string =>
  // oxlint-disable-next-line no-control-regex -- matches control characters on purpose
  text.replace(/[\0-\u0008\u000B-\u001F]| $/g, (c) => String.fromCharCode(0x2400 + c.charCodeAt(0)));
const unpictured = (text: string): string =>
  text.replace(/[\u2400-\u2420]/g, (c) => String.fromCharCode(c.charCodeAt(0) - 0x2400));

export function parseTranscripts(text: string): readonly TranscriptItem[] {
  return text
    .trimEnd()
    .split("\n\n")
    .map((block) => (block.startsWith("$ ") ? parseTranscript(block.split("\n")) : block));
}

function parseTranscript(rows: readonly string[]): Transcript {
  const marked = (mark: string): string[] =>
    rows.filter((row) => row.startsWith(mark)).map((row) => unpictured(row.slice(2)));
  return {
    line: [...marked("$"), ...marked(">")].join("\n"),
    out: [...marked("|").map((row) => `${row}\n`), ...marked(":")].join(""),
    err: marked("!")
      .map((row) => `${row}\n`)
      .join(""),
    code: Number(marked("=")[0] ?? 0),
    refusal: marked("~")[0],
  };
}

const marked = (text: string, mark: string): string[] =>
  text === ""
    ? []
    : text
        .replace(/\n$/, "")
        .split("\n")
        .map((row) => (row === "" ? mark : `${mark} ${pictured(row)}`));

/** Formats a transcript's result, without the command line. */
export function transcriptRows({ out, err, code, refusal }: Omit<Transcript, "line">): readonly string[] {
  const open = out.endsWith("\n") ? "" : out.slice(out.lastIndexOf("\n") + 1);
  return [
    ...marked(out.slice(0, out.length - open.length), "|"),
    ...marked(open, ":"),
    ...marked(err, "!"),
    ...(code === 0 ? [] : [`= ${code}`]),
    ...(refusal === undefined ? [] : [`~ ${refusal}`]),
  ];
}

export function formatTranscripts(items: readonly TranscriptItem[]): string {
  const blocks = items.map((item) =>
    typeof item === "string"
      ? item
      : [`$ ${item.line.replaceAll("\n", "\n> ")}`, ...transcriptRows(item)].join("\n"),
  );
  return `${blocks.join("\n\n")}\n`;
}
