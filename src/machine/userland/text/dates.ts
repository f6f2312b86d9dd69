/** Formats and parses dates for `date`, `printf` and `jq`. All clocks are in UTC. */
import { civilFromDays, DAY_NAMES, daysFromCivil, MONTH_NAMES, weekday } from "../../../shared/time/civil";
import { EPOCH_SECONDS } from "../../../shared/pki/authorities";
import { SECOND, type Micros } from "../../kernel/time";
import type { FileStat } from "../filesystem/files";
import type { ProgramIo } from "../io";

const DAY = 86_400;
/** Converts simulated time to Unix seconds. */
export const unixTime = (at: Micros): number => EPOCH_SECONDS + at / SECOND;

const LONG_DAYS = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];
const LONG_MONTHS =
  "January February March April May June July August September October November December".split(" ");

/** The default format of `date`: `Thu Jan  1 00:00:07 UTC 2026`. */
const PLAIN = "%a %b %e %T %Z %Y";

const two = (n: number, fill = "0"): string => String(n).padStart(2, fill);

/** Returns the ISO 8601 week and year. Week 1 contains the year's first Thursday. */
function isoWeek(days: number): { readonly week: number; readonly year: number } {
  const thursday = days - ((weekday(days) + 6) % 7) + 3;
  const { year } = civilFromDays(thursday);
  return { week: Math.floor((thursday - daysFromCivil(year, 1, 1)) / 7) + 1, year };
}

/** Formats Unix seconds with a `date +…` format. Unknown directives are left unchanged. */
export function dateText(time: number, format = PLAIN): string {
  const seconds = Math.floor(time);
  const days = Math.floor(seconds / DAY);
  const rest = seconds - days * DAY;
  const { year, month, day } = civilFromDays(days);
  const [hour, minute, second] = [Math.floor(rest / 3600), Math.floor(rest / 60) % 60, rest % 60];
  const yearDay = days - daysFromCivil(year, 1, 1);
  const day0 = weekday(days);
  const { week, year: weekYear } = isoWeek(days);
  const parts: Readonly<Record<string, string | undefined>> = {
    a: DAY_NAMES[day0],
    A: LONG_DAYS[day0],
    b: MONTH_NAMES[month - 1],
    h: MONTH_NAMES[month - 1],
    B: LONG_MONTHS[month - 1],
    C: two(Math.floor(year / 100)),
    d: two(day),
    e: two(day, " "),
    g: two(weekYear % 100),
    G: String(weekYear),
    H: two(hour),
    I: two(((hour + 11) % 12) + 1),
    j: String(yearDay + 1).padStart(3, "0"),
    k: two(hour, " "),
    l: two(((hour + 11) % 12) + 1, " "),
    m: two(month),
    M: two(minute),
    n: "\n",
    N: String(Math.floor((time - seconds) * 1e6) * 1000).padStart(9, "0"),
    p: hour < 12 ? "AM" : "PM",
    P: hour < 12 ? "am" : "pm",
    s: String(seconds),
    S: two(second),
    t: "\t",
    u: String(day0 || 7),
    U: two(Math.floor((yearDay + 7 - day0) / 7)),
    V: two(week),
    w: String(day0),
    W: two(Math.floor((yearDay + 7 - ((day0 + 6) % 7)) / 7)),
    y: two(year % 100),
    Y: String(year),
    z: "+0000",
    ":z": "+00:00",
    Z: "UTC",
    "%": "%",
  };
  return format
    .replace(/%([cDFrRTxX+])/g, (_, sign: string) => WHOLE[sign] ?? "")
    .replace(/%(-?)(:z|.)/gs, (all, bare: string, sign: string) => {
      const text = parts[sign];
      return text === undefined ? all : bare === "" ? text : text.replace(/^[0 ]+(?=.)/, "");
    });
}

const WHOLE: Readonly<Record<string, string>> = {
  c: "%a %b %e %H:%M:%S %Y",
  D: "%m/%d/%y",
  F: "%Y-%m-%d",
  r: "%I:%M:%S %p",
  R: "%H:%M",
  T: "%H:%M:%S",
  x: "%m/%d/%y",
  X: "%H:%M:%S",
  "+": PLAIN,
};

const UNITS: Readonly<Record<string, number>> = {
  sec: 1,
  min: 60,
  hour: 3600,
  day: DAY,
  week: 7 * DAY,
  fortnight: 14 * DAY,
};
const WORDS: Readonly<Record<string, string>> = {
  now: "",
  today: "",
  tomorrow: "+1 day",
  yesterday: "-1 day",
};

const monthOf = (name: string): number =>
  MONTH_NAMES.findIndex((known) => known.toLowerCase() === name.slice(0, 3).toLowerCase()) + 1;

/** Parses a `date -d` argument: a date, a time, `tomorrow`, `+2 days`, `3 hours ago`. Undefined if invalid. */
export function readDate(text: string, now: number): number | undefined {
  const stamp = /^@(-?\d+(?:\.\d+)?)$/.exec(text.trim());
  if (stamp !== null) return Number(stamp[1]);
  const expandKeyword = (word: string): string => WORDS[word.toLowerCase()] ?? "";
  // Also accept the default output of `date`, which ends with the year.
  const ordered = text.replace(
    /^[A-Z][a-z]{2} ([A-Z][a-z]{2}) +(\d\d?) ([\d:]+(?: [A-Z]+)?) (\d{4})$/,
    "$2 $1 $4 $3",
  );
  let rest = ` ${ordered.trim().replace(/\b(?:now|today|tomorrow|yesterday)\b/gi, expandKeyword)} `;
  const take = (pattern: RegExp): string[] | undefined => {
    const found = pattern.exec(rest);
    if (found === null) return undefined;
    rest = `${rest.slice(0, found.index)} ${rest.slice(found.index + found[0].length)}`;
    return found.map((part) => part ?? "");
  };
  const { year, month, day } = civilFromDays(Math.floor(now / DAY));
  let date = [year, month, day];
  const iso = take(/(?<= )(\d{4})-(\d\d?)-(\d\d?)(?=[ T])/);
  const compact = iso ?? take(/(?<= )(\d{4})(\d\d)(\d\d)(?= )/);
  const named = compact ?? take(/(?<= )(\d\d?) ([A-Za-z]{3,9}) (\d{4})(?= )/);
  const american = named ?? take(/(?<= )([A-Za-z]{3,9}) (\d\d?),? (\d{4})(?= )/);
  const [, a = "", b = "", c = ""] = american ?? [];
  if (compact !== undefined) date = [a, b, c].map(Number);
  else if (named !== undefined) date = [Number(c), monthOf(b), Number(a)];
  else if (american !== undefined) date = [Number(c), monthOf(a), Number(b)];
  const clock = take(/[ T](\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)?/);
  const zone = take(/(?:Z|UTC|GMT|([-+])(\d\d):?(\d\d))(?= )/);
  const shift =
    zone === undefined ? 0 : Number(`${zone[1]}1`) * (Number(zone[2]) * 60 + Number(zone[3])) * 60 || 0;
  const hasDate = american !== undefined;
  let seconds =
    clock !== undefined
      ? Number(clock[1]) * 3600 + Number(clock[2]) * 60 + Number(clock[3])
      : hasDate
        ? 0
        : now % DAY;
  for (let more = take(STEP); more !== undefined; more = take(STEP)) {
    const [, sign = "", count = "", word = "", ago = ""] = more;
    const unit = word.toLowerCase().replace(/(?:ute|ond)?s?$/, "");
    const by = Number(count || 1) * (sign.includes("-") ? -1 : 1) * (ago === "" ? 1 : -1);
    if (unit === "year") date = [(date[0] ?? 0) + by, date[1] ?? 1, date[2] ?? 1];
    else if (unit === "month") date = [date[0] ?? 0, (date[1] ?? 1) + by, date[2] ?? 1];
    else seconds += by * (UNITS[unit] ?? 0);
  }
  const [y = 0, m = 1, d = 1] = date;
  if (rest.trim() !== "" || (hasDate && !(m >= 1 || american === undefined))) return undefined;
  const months = y * 12 + m - 1;
  const days = daysFromCivil(Math.floor(months / 12), (((months % 12) + 12) % 12) + 1, d);
  return days * DAY + seconds - shift;
}

const STEP =
  /(?<= )((?:[-+] ?)?)(\d*) ?(sec(?:ond)?s?|min(?:ute)?s?|hours?|days?|weeks?|fortnights?|months?|years?)( ago)?(?= )/i;

/** Returns a file's modification time in Unix seconds, defaulting to the machine's boot time. */
export const timeOfFile = ({ process }: Pick<ProgramIo, "process">, { changed }: FileStat): number =>
  unixTime(changed ?? process.host.clock.at(process.host.bootedAt));
