/** Compares the simulated tools with real output recorded in `testdata/answers.txt`. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { TestTerminal } from "../../tools/terminal/test-terminal";
import { transcriptRows, parseTranscripts, type Transcript } from "../../testing/harness/transcripts";

const DATA = new URL("testdata/", import.meta.url);
const HOME = "/home/learner";
/** The timeout per command line, in simulated seconds. */
const LIMIT = 20;

const read = (name: string): string => readFileSync(new URL(name, DATA), "utf8");
const FILES = readdirSync(new URL("home/", DATA)).map((name) => [name, read(`home/${name}`)] as const);
const transcripts = parseTranscripts(read("answers.txt")).filter(
  (item): item is Transcript => typeof item !== "string",
);

const terminal = new TestTerminal();

function runSimulated(line: string): Omit<Transcript, "line"> {
  const { disk } = terminal.host;
  for (const name of disk.list(`${HOME}/`)) disk.remove(name);
  for (const [name, text] of FILES) disk.write(`${HOME}/${name}`, text);
  terminal.session.shell.state.cwd = HOME;
  const quoted = line.replaceAll("'", "'\\''");
  terminal.run(`HOME=${HOME} USER=learner bash -c '${quoted}' < /dev/null`, LIMIT);
  return { out: terminal.out, err: terminal.err, code: terminal.code ?? -1, refusal: undefined };
}

function compare({ line, refusal, ...real }: Transcript): void {
  const ours = runSimulated(line);
  if (refusal === undefined) expect(transcriptRows(ours)).toEqual(transcriptRows({ ...real, refusal }));
  else {
    expect(ours.err).toContain(refusal);
    expect(transcriptRows(ours)).not.toEqual(transcriptRows({ ...real, refusal: undefined }));
  }
}

/** Known differences. A test fails if a fixed line stays on this list. */
const differ: readonly string[] = JSON.parse(read("differ.json"));

it.each(transcripts.filter(({ line }) => !differ.includes(line)))("$line", compare);
it.fails.each(transcripts.filter(({ line }) => differ.includes(line)))("known difference: $line", compare);
