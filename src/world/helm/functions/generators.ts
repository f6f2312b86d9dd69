/** Template functions whose result varies per call: passwords, certificates and time. */
import {
  apr1,
  encodeBase64,
  EPOCH_SECONDS,
  formatTime,
  isGoMap,
  issue,
  makeAuthority,
  MONTH_NAMES,
  NO_NAMES,
  parseGoDuration,
  parseTime,
  type Authority,
} from "../../kit/api";
import { Rng, type Process } from "../../kit/kernel";
import { TemplateError, type Fn } from "../../kit/kubectl";
import { numberOf, textOf } from "./text";

const DIGITS = "0123456789";
const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
const ASCII = Array.from({ length: 95 }, (_, i) => String.fromCodePoint(32 + i)).join("");
/** Maximum length of a random string. */
const LONGEST = 10_000;

interface Pair {
  readonly Cert: string;
  readonly Key: string;
}

/** @param process the source of time and randomness; without it, the output is constant */
export function generatorFunctions(process: Process | undefined): Readonly<Record<string, Fn>> {
  const rng = process?.kernel.rng("helm") ?? new Rng(1, "helm");
  const letters =
    (of: string) =>
    ([length]: readonly unknown[]): string =>
      Array.from(
        { length: Math.min(Math.max(numberOf(length), 0), LONGEST) },
        () => of[rng.below(of.length)],
      ).join("");
  const hex = letters("0123456789abcdef");
  const now = (): string => formatTime(process?.now ?? 0);
  /** CAs keyed by certificate, because templates pass a CA as its certificate. */
  const authorities = new Map<string, Authority>();
  const authority = (name: string): Pair => {
    const made = makeAuthority(`${name}/${hex([8])}`);
    authorities.set(made.certificate, made);
    return { Cert: made.certificate, Key: issue(made, [["CN", name]]).key };
  };
  const signed = (by: Authority, [name, ips, dns]: readonly unknown[]): Pair => {
    const texts = (list: unknown): string[] => (Array.isArray(list) ? list.map(textOf) : []);
    const names = { ...NO_NAMES, ips: texts(ips), dns: texts(dns) };
    const { certificate, key } = issue(by, [["CN", textOf(name)]], ["server auth", "client auth"], names);
    return { Cert: certificate, Key: key };
  };
  return {
    date: ([layout, time]) => goDate(textOf(layout), textOf(time)),
    dateInZone: ([layout, time]) => goDate(textOf(layout), textOf(time)),
    dateModify: ([change, time]) =>
      formatTime(parseTime(textOf(time)) + (parseGoDuration(textOf(change)) ?? 0)),
    htpasswd: ([user, password]) => `${textOf(user)}:${apr1(textOf(password), letters(LETTERS)([8]))}`,
    genPrivateKey: () => authority("key").Key,
    htmlDate: ([time]) => goDate("2006-01-02", textOf(time)),
    htmlDateInZone: ([time]) => goDate("2006-01-02", textOf(time)),
    genCA: ([name]) => authority(textOf(name)),
    genSelfSignedCert: (args) => signed(makeAuthority(textOf(args[0])), args),
    genSignedCert(args) {
      const ca = args[4];
      const by = isGoMap(ca) ? authorities.get(textOf(ca["Cert"])) : undefined;
      if (by === undefined)
        throw new TemplateError("error calling genSignedCert: unable to decode certificate");
      return signed(by, args);
    },
    now,
    randAlpha: letters(LETTERS),
    randAlphaNum: letters(LETTERS + DIGITS),
    randAscii: letters(ASCII),
    randBytes: (args) => encodeBase64(letters(ASCII)(args)),
    randInt: ([from, to]) => numberOf(from) + rng.below(Math.max(numberOf(to) - numberOf(from), 1)),
    randNumeric: letters(DIGITS),
    unixEpoch: ([time]) => String(Math.floor(parseTime(textOf(time)) / 1e6) + EPOCH_SECONDS),
    uuidv4: () => `${hex([8])}-${hex([4])}-4${hex([3])}-8${hex([3])}-${hex([12])}`,
  };
}

/** Formats a time with a Go layout such as `2006-01-02T15:04:05Z07:00`. */
function goDate(layout: string, time: string): string {
  const [year = "", month = "", day = "", hour = "", minute = "", second = ""] = time.split(/[-T:.Z]/);
  const parts: Readonly<Record<string, string>> = {
    "2006": year,
    "01": month,
    "02": day,
    "15": hour,
    "04": minute,
    "05": second,
    "06": year.slice(2),
    Jan: MONTH_NAMES[Number(month) - 1] ?? "",
    "Z07:00": "Z",
    MST: "UTC",
  };
  return layout.replaceAll(/2006|Z07:00|MST|Jan|0[1-6]|15/g, (part) => parts[part] ?? part);
}
