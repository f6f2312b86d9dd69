/** Reads and writes a deck as JSON, which docs/file-formats.md describes. */
import {
  DECK_LIMITS,
  REVEALS,
  type Excerpt,
  type SlideBody,
  type SlideQuestion,
  type SlideText,
  type StepBody,
} from "../../../../shared/contracts/slides";
import { isRecord } from "../../../../shared/data/record";
import { deckMessages } from "../../../i18n/deck";
import type { Instant } from "../../core/scene/recording";
import type { Moment, MomentStep, StepDetails } from "../../core/session/moment";
import { changesOf, countOf, fieldsOf, isNumber, stringOf, viewOf, type Fields } from "./view-data";

export const FORMAT = 1;
const KIND = "kubarium deck";
/** Any other URL would make the page send a request. */
const THUMBNAIL = /^data:image\/(?:jpeg|png|webp);base64,[\w+/=]+$/;

/** A slide, as the file has it. */
type Entry = Omit<Moment, "origin"> & Readonly<Record<"outline" | "thumbnail", string>>;

const MEMBERS = [
  ...["title", "notes", "minutes", "time", "view", "text", "question", "plays"],
  ...["body", "prose", "yaml", "command", "claims", "point", "outline", "session", "thumbnail"],
  ...["stepBody", "isSkipped", "isTerminal", "mark"],
];

/** @param images `data:` addresses, by name */
export function writeDeck(
  moments: readonly Entry[],
  images: readonly (readonly [string, string])[] = [],
): string {
  const rows = moments.map((moment) =>
    JSON.stringify(
      Object.fromEntries(MEMBERS.map((name) => [name, fieldsOf(moment)[name]])),
      (name, value: unknown) =>
        // A step's lines belong to the Markdown.
        name === "steps" && Array.isArray(value)
          ? value.map((step: object) => ({ ...step, row: undefined, markRows: undefined }))
          : value,
    ),
  );
  const files = images.length > 0 ? `,\n"images":${JSON.stringify(Object.fromEntries(images))}` : "";
  return `{"format":${FORMAT},"kind":"${KIND}","moments":[\n${rows.join(",\n")}\n]${files}}\n`;
}

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text.replace(/^\uFEFF/, ""));
  } catch {
    return undefined;
  }
}

/** The build that recorded a session. */
export const engineOf = (session: string): unknown => fieldsOf(parseJson(session))["engine"];

/** Checks the outer structure. The worker validates the content when the moment is shown. */
function isSession(text: string): boolean {
  const { version, config, lines } = fieldsOf(parseJson(text));
  return isNumber(version) && isRecord(config) && Array.isArray(lines);
}

/** The end of a saved session's current branch. */
export function endOfSession(session: string): Instant {
  const { lines, current } = fieldsOf(parseJson(session));
  const { time, entries, like } = fieldsOf(Array.isArray(lines) ? lines[countOf(current) ?? 0] : undefined);
  const shared = Array.isArray(like) ? (countOf(like[1]) ?? 0) : 0;
  return { time: countOf(time) ?? 0, done: shared + (Array.isArray(entries) ? entries.length : 0) };
}

const isSentence = (value: unknown): value is string =>
  typeof value === "string" && value.length <= DECK_LIMITS.sentence;

/** Reads an optional member. @returns undefined if it is absent, and null if it is invalid */
const optional = <T>(value: unknown, read: (fields: Fields) => T | null): T | null | undefined =>
  value === undefined || value === null ? undefined : read(fieldsOf(value));

const textOf = ({ sentence, more = "" }: Fields): SlideText | null =>
  isSentence(sentence) && isSentence(more) ? { sentence, more } : null;

function questionOf({ text, answers, right }: Fields): SlideQuestion | null {
  if (!isSentence(text) || !Array.isArray(answers) || !answers.every(isSentence)) return null;
  return isNumber(right) && right in answers && answers.length <= DECK_LIMITS.answers
    ? { text, answers, right }
    : null;
}

function bodyOf({ markdown, isTitle, reveal: name }: Fields): SlideBody | null {
  const reveal = REVEALS.find((parts) => parts === name);
  return typeof markdown === "string"
    ? { markdown, isTitle: isTitle === true, ...(reveal && { reveal }) }
    : null;
}

function stepBodyOf(fields: Fields): StepBody | undefined {
  const [body, title] = [bodyOf(fields), stringOf(fields["title"])?.slice(0, DECK_LIMITS.title)];
  return body ? { ...body, ...(title && { title }) } : undefined;
}

const stringsOf = (list: unknown): readonly string[] | undefined =>
  Array.isArray(list) ? list.flatMap((item) => stringOf(item) ?? []) : undefined;

function excerptOf(input: unknown): Excerpt | [] {
  const { kind, name, fields } = fieldsOf(input);
  return typeof kind === "string" && typeof name === "string"
    ? { kind, name, fields: stringsOf(fields) ?? [] }
    : [];
}

const detailsOf = ({ yaml, command, mark, claims, point, stepBody, isTerminal }: Fields): StepDetails => ({
  stepBody: stepBodyOf(fieldsOf(stepBody)),
  yaml: Array.isArray(yaml) ? yaml.flatMap(excerptOf) : undefined,
  command: stringOf(command) ?? undefined,
  mark: stringsOf(mark),
  isTerminal: isTerminal === true || undefined,
  claims: stringsOf(claims),
  point: stringsOf(point),
});

function stepOf(input: unknown): MomentStep | null {
  if (!isRecord(input)) return null;
  const { beat, time, when, view } = input;
  const text = optional(input["text"], textOf);
  if (text === null || time !== countOf(time) || (beat !== undefined && typeof beat !== "string"))
    return null;
  return {
    beat,
    time: countOf(time),
    when: stringOf(when) ?? undefined,
    text,
    view: changesOf(view),
    ...detailsOf(input),
  };
}

function playsOf({ done: count, steps: list }: Fields): Moment["plays"] | null {
  const done = countOf(count);
  if (done === undefined) return null;
  if (list === undefined) return { done };
  const steps = Array.isArray(list) && list.length <= DECK_LIMITS.steps ? list.map(stepOf) : undefined;
  return steps?.every((step) => step !== null) ? { done, steps } : null;
}

/** @param invalid makes the error that is thrown for a member */
export function momentOfEntry(input: unknown, invalid: (field: string) => Error): Entry {
  const { title, notes = "", minutes, time, view, prose, outline, session, thumbnail } = fieldsOf(input);
  const at = countOf(time);
  if (typeof title !== "string" || title.length > DECK_LIMITS.title) throw invalid("title");
  if (typeof notes !== "string" || notes.length > DECK_LIMITS.notes) throw invalid("notes");
  if (at === undefined) throw invalid("time");
  if (typeof session !== "string" || !isSession(session)) throw invalid("session");
  const member = <T>(name: string, read: (fields: Fields) => T | null): T | undefined => {
    const value = optional(fieldsOf(input)[name], read);
    if (value === null) throw invalid(name);
    return value;
  };
  const picture = typeof thumbnail === "string" && THUMBNAIL.test(thumbnail) ? thumbnail : "";
  return {
    title,
    notes,
    minutes: isNumber(minutes) && minutes > 0 ? minutes : undefined,
    isSkipped: fieldsOf(input)["isSkipped"] === true || undefined,
    time: at,
    view: viewOf(view),
    text: member("text", textOf),
    question: member("question", questionOf),
    plays: member("plays", playsOf),
    body: member("body", bodyOf),
    prose: stringOf(prose) ?? undefined,
    ...detailsOf(fieldsOf(input)),
    session,
    outline: stringOf(outline) ?? "",
    thumbnail: picture,
  };
}

/** Throws an error for the user if the file is no valid deck. */
export function readJsonDeck(input: unknown): readonly Entry[] {
  const { errors } = deckMessages();
  const { format, kind, moments } = fieldsOf(input);
  if (kind !== KIND) throw new Error(errors.foreign);
  if (isNumber(format) && format > FORMAT) throw new Error(errors.newer(format, FORMAT));
  if (format !== FORMAT || !Array.isArray(moments)) throw new Error(errors.damaged);
  if (moments.length > DECK_LIMITS.slides) throw new Error(errors.tooMany(DECK_LIMITS.slides));
  return moments.map((moment: unknown, index) =>
    momentOfEntry(moment, (field) => new Error(errors.badMoment(index + 1, field))),
  );
}
