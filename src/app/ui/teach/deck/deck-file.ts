/** The deck file, which docs/file-formats.md describes. */
import { isComponent } from "../../../../shared/contracts/components";
import type { SlideQuestion, SlideText } from "../../../../shared/contracts/slides";
import { DEFAULT_VIEW, DEPTHS, LOOP_KINDS, VIEWS, type ViewState } from "../../../../shared/contracts/views";
import { isRecord } from "../../../../shared/data/record";
import { unwrapJson } from "../../../../shared/data/unwrap-json";
import { deckMessages } from "../../../i18n/deck";
import { isDeck } from "../../../../shared/contracts/deck-header";
import { entityOfMark } from "../../core/navigation/entity-mark";
import type { Moment, MomentStep, MomentView } from "../../core/session/moment";
import {
  MAX_MOMENTS,
  MAX_NOTES_LENGTH,
  MAX_SENTENCE_LENGTH,
  MAX_TITLE_LENGTH,
  newMomentId,
  type DeckMoment,
} from "./edits";

export const FORMAT = 1;
const KIND = "kubarium deck";
const MAX_STEPS = 200;
const MAX_ANSWERS = 6;
/** Any other URL would make the page send a request. */
const THUMBNAIL = /^data:image\/(?:jpeg|png|webp);base64,[\w+/=]+$/;

export function writeDeck(moments: readonly DeckMoment[]): string {
  const rows = moments.map(
    ({ title, notes, minutes, time, view, text, question, plays, outline, session, thumbnail }) =>
      JSON.stringify({
        title,
        notes,
        minutes,
        time,
        view,
        text,
        question,
        plays,
        outline,
        session,
        thumbnail,
      }),
  );
  return `{"format":${FORMAT},"kind":"${KIND}","moments":[\n${rows.join(",\n")}\n]}\n`;
}

type Fields = Readonly<Record<string, unknown>>;

const fieldsOf = (value: unknown): Fields => (isRecord(value) ? value : {});
const stringOf = (value: unknown): string | null => (typeof value === "string" ? value : null);
const isNumber = (value: unknown): value is number => Number.isFinite(value);
const countOf = (value: unknown): number | undefined =>
  isNumber(value) && Number.isSafeInteger(value) && value >= 0 ? value : undefined;

function parseJson(text: string): unknown {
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

const diagramOf = ({
  view,
  namespace,
  workload,
  depth,
  root,
  row,
  parts,
  newParts,
  loops,
}: Fields): ViewState => ({
  view: VIEWS.find((name) => name === view) ?? DEFAULT_VIEW.view,
  depth: DEPTHS.find((name) => name === depth) ?? DEFAULT_VIEW.depth,
  namespace: stringOf(namespace),
  workload: stringOf(workload),
  root: countOf(root) ?? null,
  row: countOf(row) ?? null,
  ...(Array.isArray(parts) && { parts: parts.flatMap((name) => stringOf(name) ?? []).filter(isComponent) }),
  ...(Array.isArray(newParts) && {
    newParts: newParts.flatMap((name) => stringOf(name) ?? []).filter(isComponent),
  }),
  ...(Array.isArray(loops) && { loops: loops.flatMap((loop) => LOOP_KINDS.filter((kind) => kind === loop)) }),
});

function insideOf({ path, round, detail, station: position, showsDetails }: Fields): MomentView["inside"] {
  if (typeof path !== "string") return null;
  const [of, station] = [countOf(fieldsOf(position)["round"]), countOf(fieldsOf(position)["station"])];
  return {
    path,
    round: countOf(round),
    detail: stringOf(detail) ?? undefined,
    station: station === undefined ? null : { round: of, station },
    showsDetails: showsDetails === true,
  };
}

/** Reads a view from untrusted data. As in a link, a missing or unknown value becomes the default. */
export function viewOf(input: unknown): MomentView {
  const { diagram, selected, camera, tour, inside, beat, gap, systemPods, truth } = fieldsOf(input);
  const { zones, providerMachines, status } = fieldsOf(input);
  const { kind, id } = fieldsOf(selected);
  const { x, y, zoom } = fieldsOf(camera);
  const { stop, offset, trace } = fieldsOf(tour);
  const { key, at } = fieldsOf(beat);
  return {
    diagram: diagramOf(fieldsOf(diagram)),
    selected: entityOfMark(`${stringOf(kind)}:${stringOf(id) ?? ""}`) ?? null,
    camera: isNumber(x) && isNumber(y) && isNumber(zoom) && zoom > 0 ? { x, y, zoom } : null,
    tour: isRecord(tour)
      ? { stop: countOf(stop) ?? 0, offset: countOf(offset), trace: countOf(trace) }
      : null,
    inside: insideOf(fieldsOf(inside)),
    beat: typeof key === "string" && isNumber(at) ? { key, at } : null,
    gap: gap === true,
    systemPods: systemPods === true,
    truth: truth !== false,
    zones: zones === true,
    providerMachines: providerMachines === true,
    ...(typeof status === "boolean" && { status }),
  };
}

const isSentence = (value: unknown): value is string =>
  typeof value === "string" && value.length <= MAX_SENTENCE_LENGTH;

/** Reads an optional member. @returns undefined if it is absent, and null if it is invalid */
const optional = <T>(value: unknown, read: (fields: Fields) => T | null): T | null | undefined =>
  value === undefined || value === null ? undefined : read(fieldsOf(value));

const textOf = ({ sentence, more = "" }: Fields): SlideText | null =>
  isSentence(sentence) && isSentence(more) ? { sentence, more } : null;

function questionOf({ text, answers, right }: Fields): SlideQuestion | null {
  if (!isSentence(text) || !Array.isArray(answers) || !answers.every(isSentence)) return null;
  return isNumber(right) && right in answers && answers.length <= MAX_ANSWERS
    ? { text, answers, right }
    : null;
}

function stepOf(input: unknown): MomentStep | null {
  if (!isRecord(input)) return null;
  const { beat, time, view } = input;
  const text = optional(input["text"], textOf);
  if (text === null || time !== countOf(time) || (beat !== undefined && typeof beat !== "string"))
    return null;
  const changes = Object.entries(viewOf(view)).filter(([name]) => name in fieldsOf(view));
  return {
    beat,
    time: countOf(time),
    text,
    view: changes.length > 0 ? Object.fromEntries(changes) : undefined,
  };
}

function playsOf({ done: count, steps: list }: Fields): Moment["plays"] | null {
  const done = countOf(count);
  if (done === undefined) return null;
  if (list === undefined) return { done };
  const steps = Array.isArray(list) && list.length <= MAX_STEPS ? list.map(stepOf) : undefined;
  return steps?.every((step) => step !== null) ? { done, steps } : null;
}

function momentOf(input: unknown, index: number, origin: Moment["origin"]): DeckMoment {
  const { title, notes = "", minutes, time, view, outline, session, thumbnail } = fieldsOf(input);
  const invalid = (field: string): Error => new Error(deckMessages().errors.badMoment(index + 1, field));
  const at = countOf(time);
  if (typeof title !== "string" || title.length > MAX_TITLE_LENGTH) throw invalid("title");
  if (typeof notes !== "string" || notes.length > MAX_NOTES_LENGTH) throw invalid("notes");
  if (at === undefined) throw invalid("time");
  if (typeof session !== "string" || !isSession(session)) throw invalid("session");
  const member = <T>(name: string, read: (fields: Fields) => T | null): T | undefined => {
    const value = optional(fieldsOf(input)[name], read);
    if (value === null) throw invalid(name);
    return value;
  };
  const picture = typeof thumbnail === "string" && THUMBNAIL.test(thumbnail) ? thumbnail : "";
  return {
    id: newMomentId(),
    title,
    notes,
    minutes: isNumber(minutes) && minutes > 0 ? minutes : undefined,
    time: at,
    view: viewOf(view),
    text: member("text", textOf),
    question: member("question", questionOf),
    plays: member("plays", playsOf),
    session,
    outline: stringOf(outline) ?? "",
    thumbnail: picture,
    origin,
  };
}

/** Parses a deck file, or throws an error for the user. The file has no influence on its moments' `origin`. */
export function readDeck(text: string, origin: Moment["origin"]): readonly DeckMoment[] {
  const { errors } = deckMessages();
  const input = parseJson(unwrapJson(text));
  if (input === undefined && isDeck(text)) throw new Error(errors.damaged);
  const { format, kind, moments } = fieldsOf(input);
  if (kind !== KIND) throw new Error(errors.foreign);
  if (isNumber(format) && format > FORMAT) throw new Error(errors.newer(format, FORMAT));
  if (format !== FORMAT || !Array.isArray(moments)) throw new Error(errors.damaged);
  if (moments.length > MAX_MOMENTS) throw new Error(errors.tooMany(MAX_MOMENTS));
  return moments.map((moment: unknown, index) => momentOf(moment, index, origin));
}
