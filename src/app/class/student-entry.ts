/** Validates untrusted entries from students' devices. */
import type { StudentEntry } from "./entry";

const DEVICE_ID_PATTERN = /^[\w-]{8,64}$/;
const MAX_NAME_LENGTH = 200;
const MAX_CHOICE = 99;
const MAX_GOALS = 50;

type Unknown<T> = Partial<Record<keyof T, unknown>>;

const isName = (value: unknown): value is string =>
  typeof value === "string" && value.length <= MAX_NAME_LENGTH;

function parseAnswer(value: unknown): StudentEntry["answer"] {
  const { question, choice } = (value ?? {}) as Unknown<NonNullable<StudentEntry["answer"]>>;
  const isChoice =
    typeof choice === "number" && Number.isInteger(choice) && choice >= 0 && choice <= MAX_CHOICE;
  return isName(question) && isChoice ? { question, choice } : undefined;
}

function parseMetGoals(value: unknown): StudentEntry["met"] {
  const { at, goals } = (value ?? {}) as Unknown<NonNullable<StudentEntry["met"]>>;
  const isList = Array.isArray(goals) && goals.length <= MAX_GOALS;
  return isName(at) && isList && goals.every((met) => typeof met === "boolean") ? { at, goals } : undefined;
}

/** @returns the entry without unknown fields, or undefined if it is invalid */
export function parseStudentEntry(value: unknown): StudentEntry | undefined {
  const input = (value ?? {}) as Unknown<StudentEntry>;
  const { who, alone } = input;
  if (typeof who !== "string" || !DEVICE_ID_PATTERN.test(who) || typeof alone !== "boolean") return undefined;
  const answer = parseAnswer(input.answer);
  const met = parseMetGoals(input.met);
  if ((input.answer !== undefined && !answer) || (input.met !== undefined && !met)) return undefined;
  return { who, alone, ...(answer && { answer }), ...(met && { met }) };
}
