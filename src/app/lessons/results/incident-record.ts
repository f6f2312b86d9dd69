/** A student's work on a numbered incident, as the browser stores it and as a result file contains it. */
import {
  isIncidentNumber,
  topicIn,
  type Cause,
  type CauseScore,
  type IncidentTopic,
} from "../../../shared/contracts/incidents";
import { isRecord } from "../../../shared/data/record";
import { isId, isTime } from "./record";

export const MAX_CAUSE_LENGTH = 400;
/** An incident has one fault, or a pair. */
const MAX_CAUSES = 2;

export interface NamedCause extends Cause {
  readonly score: CauseScore;
}

export interface Help {
  /** The number of hints that were read. */
  readonly hints: number;
  /** Counts as one more hint. */
  readonly sawCluster?: boolean | undefined;
}

/** Its help is that of the first attempt. */
export interface IncidentRecord extends Help {
  /** The key of a teacher's own catalog; "" for the built-in one. */
  readonly catalog: string;
  readonly number: number;
  /** The incident's version when `run` was recorded. */
  readonly version: string;
  /** The fault's id. */
  readonly fault: string;
  readonly topic: IncidentTopic;
  /** In ISO 8601. */
  readonly started: string;
  /** The first one. */
  readonly answer?: NamedCause | undefined;
  /** The right answers, at most one for each of the incident's faults. */
  readonly causes?: readonly Cause[] | undefined;
  /** Each of its faults was named. */
  readonly named?: boolean | undefined;
  /** The help of the attempt in `run`, if that is a later one. Only its debrief shows it. */
  readonly retry?: Help | undefined;
  /** The student's own check has passed. From then on, only a run that passes a changed test replaces `run`. */
  readonly passed?: boolean | undefined;
  /** The version of the test that it has passed. Older records have none. */
  readonly test?: string | undefined;
  /** The debrief was opened before the repair had passed. */
  readonly gaveUp?: boolean | undefined;
  /** The debrief is open, or opens with the incident. */
  readonly finished?: boolean | undefined;
  /** A `StudentRun`, which only the runner validates. */
  readonly run?: unknown;
}

export const isSolved = ({ passed, gaveUp }: IncidentRecord): boolean => passed === true && gaveUp !== true;

export const hintCountOf = ({ hints, sawCluster }: Help): number => hints + Number(sawCluster === true);

const isShortText = (text: unknown): boolean => typeof text === "string" && text.length <= MAX_CAUSE_LENGTH;

const isCause = (value: unknown): boolean =>
  isRecord(value) && [value["object"], value["field"]].every(isShortText);

function isAnswer(value: unknown): boolean {
  if (!isRecord(value) || !isRecord(value["score"])) return false;
  const flags = [value["score"]["object"], value["score"]["field"]];
  return isCause(value) && flags.every((flag) => typeof flag === "boolean");
}

const isHelp = (value: unknown): boolean =>
  isRecord(value) &&
  Number.isSafeInteger(value["hints"]) &&
  Number(value["hints"]) >= 0 &&
  typeof (value["sawCluster"] ?? false) === "boolean";

export function isIncidentRecord(value: unknown): value is IncidentRecord {
  if (!isRecord(value)) return false;
  const { catalog, number, version, fault, topic, started, answer, causes = [], retry } = value;
  const flags = ["named", "passed", "gaveUp", "finished"].map((name) => value[name] ?? false);
  return (
    (catalog === "" || isId(catalog)) &&
    isIncidentNumber(number) &&
    isId(version) &&
    (value["test"] === undefined || isId(value["test"])) &&
    isId(fault) &&
    topicIn(topic) !== undefined &&
    isTime(started) &&
    (answer === undefined || isAnswer(answer)) &&
    Array.isArray(causes) &&
    causes.length <= MAX_CAUSES &&
    causes.every(isCause) &&
    isHelp(value) &&
    (retry === undefined || isHelp(retry)) &&
    flags.every((flag) => typeof flag === "boolean")
  );
}
