/**
 * Formats and parses API timestamps.
 *
 * The simulation counts integer microseconds from 2026-01-01T00:00:00Z; objects use RFC 3339 strings. Integer
 * arithmetic gives the same result on every engine. The last day and second are cached, because consecutive calls
 * usually fall in the same second.
 */
import { assert } from "../assert";
import { memoize } from "../data/memoize";
import { civilFromDays, daysFromCivil } from "./civil";

const SECOND = 1_000_000;
/** Days from 1970-01-01 to the virtual epoch, 2026-01-01. */
const EPOCH_DAYS = 20_454;
/** The virtual epoch in microseconds since 1970. */
export const EPOCH_MICROS = EPOCH_DAYS * 86_400 * SECOND;

/** Initialized to NaN, because negative values are valid times before the epoch. */
let cachedDay = Number.NaN;
let cachedDate = "";
let cachedSecond = Number.NaN;
let cachedText = "";

/** Virtual microseconds as RFC 3339 with whole seconds (truncated), e.g. `2026-01-01T00:00:07Z`. */
export function formatTime(us: number): string {
  const second = Math.floor(us / SECOND);
  if (second !== cachedSecond) {
    cachedText = `${secondText(second)}Z`;
    cachedSecond = second;
  }
  return cachedText;
}

/** Virtual microseconds as RFC 3339 with six decimals, the form of `MicroTime`. */
export function formatMicroTime(us: number): string {
  const second = Math.floor(us / SECOND);
  const fraction = us - second * SECOND;
  return `${secondText(second)}.${String(fraction).padStart(6, "0")}Z`;
}

function secondText(second: number): string {
  assert(Number.isSafeInteger(second), "a time is a safe integer of microseconds");
  const day = Math.floor(second / 86_400);
  if (day !== cachedDay) {
    cachedDate = dateText(day + EPOCH_DAYS);
    cachedDay = day;
  }
  const rest = second - day * 86_400;
  const hour = Math.floor(rest / 3600);
  const minute = Math.floor(rest / 60) % 60;
  return `${cachedDate}T${two(hour)}:${two(minute)}:${two(rest % 60)}`;
}

function two(n: number): string {
  return n < 10 ? `0${n}` : `${n}`;
}

function dateText(days: number): string {
  const { year, month, day } = civilFromDays(days);
  return `${String(year).padStart(4, "0")}-${two(month)}-${two(day)}`;
}

const PARSE_CACHE_SIZE = 4096;
/** Cache only whole-second timestamps. Fractional ones rarely repeat. */
const PARSE_CACHE_LENGTH = 20;
const parseShort = memoize(PARSE_CACHE_SIZE, parseUncached);

/**
 * Parses RFC 3339 (any precision, `Z` or a numeric offset) to microseconds. Returns NaN if invalid, which callers must
 * check for user input.
 */
export function parseTime(text: string): number {
  return text.length > PARSE_CACHE_LENGTH ? parseUncached(text) : parseShort(text);
}

function parseUncached(text: string): number {
  const year = digits(text, 0, 4);
  const month = digits(text, 5, 2);
  const day = digits(text, 8, 2);
  const hour = digits(text, 11, 2);
  const minute = digits(text, 14, 2);
  const second = digits(text, 17, 2);
  const shape = text[4] === "-" && text[7] === "-" && text[13] === ":" && text[16] === ":";
  if (!shape || (text[10] !== "T" && text[10] !== "t")) return NaN;
  if (!(month >= 1 && month <= 12 && day >= 1 && hour < 24 && minute < 60 && second <= 60)) return NaN;
  const dayNumber = daysFromCivil(year, month, day);
  // An out-of-range day would roll over into the next month.
  if (civilFromDays(dayNumber).day !== day) return NaN;
  let at = 19;
  let fraction = 0;
  if (text[at] === ".") {
    let unit = 100_000;
    for (at += 1; isDigit(text.charCodeAt(at)); at++) {
      fraction += unit >= 1 ? (text.charCodeAt(at) - 48) * unit : 0;
      unit = Math.floor(unit / 10);
    }
  }
  const offset = offsetMinutes(text, at);
  const seconds = (dayNumber - EPOCH_DAYS) * 86_400 + hour * 3600 + (minute - offset) * 60 + second;
  return seconds * SECOND + fraction;
}

function offsetMinutes(text: string, at: number): number {
  const sign = text[at];
  if (sign === "Z" || sign === "z") return text.length === at + 1 ? 0 : NaN;
  if ((sign !== "+" && sign !== "-") || text[at + 3] !== ":" || text.length !== at + 6) return NaN;
  const minutes = digits(text, at + 1, 2) * 60 + digits(text, at + 4, 2);
  return sign === "+" ? minutes : -minutes;
}

function isDigit(code: number): boolean {
  return code >= 48 && code <= 57;
}

function digits(text: string, from: number, count: number): number {
  let value = 0;
  for (let i = from; i < from + count; i++) {
    const code = text.charCodeAt(i);
    if (!isDigit(code)) return NaN;
    value = value * 10 + code - 48;
  }
  return value;
}
