/** Sprig template functions for times and durations. A time is a string in RFC 3339, always in UTC. */
import { EPOCH_SECONDS, formatGoDuration, formatTime, parseGoDuration, parseTime } from "../../kit/api";
import { SECOND, type Micros, type Process } from "../../kit/kernel";
import type { Fn } from "../../kit/kubectl";
import { dateText, unixTime } from "../../kit/shell";
import { int64Of } from "./numbers";
import { CallError, textOf } from "./text";

const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/;
/** The parts of a Go layout, which spells a fixed reference time. */
const LAYOUT =
  /January|Monday|(?:Jan|Mon)(?![a-z])|MST|PM|pm|2006|002|0[1-6]|15|_2(?!006)|[1-5]|[-Z]07(?::?00)?|%/g;
/** Their directives in `strftime`. */
const DIRECTIVES: Readonly<Record<string, string>> = {
  "2006": "%Y",
  "06": "%y",
  January: "%B",
  Jan: "%b",
  "01": "%m",
  "1": "%-m",
  Monday: "%A",
  Mon: "%a",
  "002": "%j",
  "02": "%d",
  _2: "%e",
  "2": "%-d",
  "15": "%H",
  "03": "%I",
  "3": "%-I",
  "04": "%M",
  "4": "%-M",
  "05": "%S",
  "5": "%-S",
  PM: "%p",
  pm: "%P",
  MST: "%Z",
  "%": "%%",
};
/** The layout's parts for year, month, day, hour, minute and second. */
const FIELDS = ["2006", "01", "02", "15", "04", "05"];
const UNITS = Object.entries({ y: 365 * 86_400, mo: 30 * 86_400, d: 86_400, h: 3600, m: 60, s: 1 });
/** The seconds from 1970 to the year 10000, which has no RFC 3339 form. */
const MAX_SECONDS = 253_402_300_800;

const isTime = (value: unknown): value is string => typeof value === "string" && TIME.test(value);

/** Formats a time with a Go layout such as `2006-01-02T15:04:05Z07:00`. */
function goDate(layout: unknown, time: Micros): string {
  const zone = (part: string): string => (part.startsWith("Z") ? "Z" : part.replace("-07", "+00"));
  return dateText(
    unixTime(time),
    textOf(layout).replaceAll(LAYOUT, (part) => DIRECTIVES[part] ?? zone(part)),
  );
}

/** Reads the numeric parts of a layout, each at its own offset. */
function toDate([layout, written]: readonly unknown[]): string {
  const text = textOf(written);
  const fields = ["0001", "01", "01", "00", "00", "00"];
  for (const { 0: part, index } of textOf(layout).matchAll(LAYOUT))
    if (FIELDS.includes(part)) fields[FIELDS.indexOf(part)] = text.slice(index, index + part.length);
  const time = `${fields.slice(0, 3).join("-")}T${fields.slice(3).join(":")}Z`;
  if (isTime(time) && goDate(layout, parseTime(time)) === text) return time;
  throw new CallError(`Kubarium cannot read "${text}" with the layout "${textOf(layout)}"`);
}

export function dateFunctions(process: Process | undefined): Readonly<Record<string, Fn>> {
  const now = process?.now ?? 0;
  /** An integer is a Unix time. Any other value stands for the present. */
  const timeOf = (value: unknown): Micros => {
    if (isTime(value)) return parseTime(value);
    const isUnix = typeof value === "bigint" || typeof value === "number";
    return isUnix && Math.abs(Number(value)) < MAX_SECONDS ? (Number(value) - EPOCH_SECONDS) * SECOND : now;
  };
  const date: Fn = ([layout, time]) => goDate(layout, timeOf(time));
  const htmlDate: Fn = ([time]) => date(["2006-01-02", time]);
  return {
    ago: ([time]) => formatGoDuration(now - timeOf(time), SECOND),
    date,
    dateInZone: date,
    dateModify: ([change, time]) => formatTime(timeOf(time) + (parseGoDuration(textOf(change)) ?? 0)),
    duration: ([seconds]) =>
      formatGoDuration(["string", "bigint"].includes(typeof seconds) ? Number(int64Of(seconds)) * SECOND : 0),
    durationRound([value]) {
      const written = typeof value === "bigint" ? `${value}ns` : textOf(value);
      const seconds =
        Math.abs(isTime(value) ? now - timeOf(value) : (parseGoDuration(written) ?? 0)) / SECOND;
      const [unit, size] = UNITS.find(([, one]) => seconds > one) ?? ["s", Infinity];
      return `${Math.floor(seconds / size)}${unit}`;
    },
    htmlDate,
    htmlDateInZone: htmlDate,
    now: () => formatTime(now),
    toDate,
    unixEpoch: ([time]) => String(Math.floor(timeOf(time) / SECOND) + EPOCH_SECONDS),
  };
}
