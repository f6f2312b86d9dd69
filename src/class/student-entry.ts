/** Validates untrusted entries from students' devices. */
import type { StudentEntry } from "./entry";

const WHO = /^[\w-]{8,64}$/;
const LONGEST_NAME = 200;
const MAX_CHOICE = 99;
const MOST_GOALS = 50;

type Unknown<T> = Partial<Record<keyof T, unknown>>;

const isName = (value: unknown): value is string => typeof value === "string" && value.length <= LONGEST_NAME;

function answerIn(value: unknown): StudentEntry["answer"] {
  const { question, choice } = (value ?? {}) as Unknown<NonNullable<StudentEntry["answer"]>>;
  const isChoice =
    typeof choice === "number" && Number.isInteger(choice) && choice >= 0 && choice <= MAX_CHOICE;
  return isName(question) && isChoice ? { question, choice } : undefined;
}

function metIn(value: unknown): StudentEntry["met"] {
  const { at, goals } = (value ?? {}) as Unknown<NonNullable<StudentEntry["met"]>>;
  const isList = Array.isArray(goals) && goals.length <= MOST_GOALS;
  return isName(at) && isList && goals.every((met) => typeof met === "boolean") ? { at, goals } : undefined;
}

/** @returns the entry without unknown fields, or undefined if it is invalid */
export function studentEntry(value: unknown): StudentEntry | undefined {
  const said = (value ?? {}) as Unknown<StudentEntry>;
  const { who, alone } = said;
  if (typeof who !== "string" || !WHO.test(who) || typeof alone !== "boolean") return undefined;
  const answer = answerIn(said.answer);
  const met = metIn(said.met);
  if ((said.answer !== undefined && !answer) || (said.met !== undefined && !met)) return undefined;
  return { who, alone, ...(answer && { answer }), ...(met && { met }) };
}
