/** Each name and number in a sentence is one of its values or a declared constant, in both languages. */
import { SECOND } from "../../../machine/kernel/time";
import type { ProblemKey } from "../../../scene/model/problems";
import type { CaptionKey } from "../../../scene/narration/caption-messages";
import { isRecord } from "../../../shared/data/record";
import type { Picture, ShownCaption, ShownProblem } from "../picture";
import { objectsOfKind, topWorkloads } from "../truth/objects";
import type { Truth } from "../truth/truth";
import type { Disagreement } from "./rule";

/** The names and numbers that a key's sentences may have besides their values. */
const CONSTANTS: { readonly [Key in CaptionKey | ProblemKey]?: string } = {
  "addons-installed": "add-ons",
  "autoscaler-keeps": "metrics-server",
  "claim-held": "kubernetes.io/pvc-protection",
  "volume-held": "kubernetes.io/pv-protection",
  "component-exited": "10 20",
  "drain-waits": "skip-wait-for-delete-timeout",
  "endpoints-added": "kube-proxy",
  "endpoints-removed": "kube-proxy",
  "first-user-served": "kube-proxy web",
  "kube-proxy-failed": "kube-proxy",
  "users-unserved": "kube-proxy",
  "you-leaked-memory": "10Mi",
  "you-started": "10",
  // The exit code.
  pods: "0",
};

/** The numbers that a sentence computes from its values. */
function derivedNumbers({ key, values }: ShownCaption | ShownProblem): number[] {
  if (key !== "etcd-membership") return [];
  const majority = Math.floor(values.members / 2) + 1;
  return [majority, values.members - majority];
}

const WORD = /\d+(?:[.,]\d+)?(?![\p{L}\d]|[.-]\d)|[\p{L}\d]+(?:[.-][\p{Ll}\d]+)*/gu;
const NUMBER = /^\d+(?:[.,]\d+)?$/;
/** Ordinary words have no digit, and no hyphen if they begin in lower case. */
const NAME = /\d|^[a-z]+[.-]/;
const DURATION = /(?<![\w.,-])(?:(\d+) min )?(\d+(?:[.,]\d)?) (s|min|minutes?|Minuten?)(?![\p{L}-])/gu;
const NUMERALS: Readonly<Record<string, number>> = { Both: 2, Beide: 2, two: 2, zwei: 2, three: 3, drei: 3 };

export const wordsOf = (text: string): string[] => text.match(WORD) ?? [];

const numberOf = (word: string): number => Number(word.replace(",", "."));

/** The words and numbers in a value, with the lengths of its lists and the constants of the keys in it. */
export function termsOf(value: unknown): (string | number)[] {
  if (typeof value === "number") return [value];
  if (typeof value === "string")
    return wordsOf(value).map((word) => (NUMBER.test(word) ? numberOf(word) : word));
  if (Array.isArray(value)) return [value.length, new Set(value).size, ...value.flatMap(termsOf)];
  if (!isRecord(value)) return [];
  const { key, ...rest } = value;
  const constants = Object.entries(CONSTANTS).find(([one]) => one === key)?.[1];
  // A Service's DNS name in another namespace.
  const host = typeof rest["service"] === "string" ? `${rest["service"]}.${String(rest["namespace"])}` : [];
  // A sentence may name only the end of a field's path.
  const field = typeof rest["field"] === "string" ? rest["field"].split(".").slice(-2).join(".") : [];
  return [...termsOf(constants), ...[host, field].flat(), ...Object.values(rest).flatMap(termsOf)];
}

/** A duration is given in seconds, or in microseconds that the sentence rounds. */
const isDuration = (seconds: number, value: number): boolean =>
  value === seconds || Math.abs(value / SECOND - seconds) <= (seconds < 10 ? 0.1 : 0.5);

function foreignTerms(
  text: string,
  terms: readonly (string | number)[],
  names: ReadonlySet<string>,
): string[] {
  const durations = [...text.matchAll(DURATION)].flatMap(([whole, minutes = "0", amount = "", unit]) => {
    const seconds = 60 * Number(minutes) + numberOf(amount) * (unit === "s" ? 1 : 60);
    return terms.some((term) => typeof term === "number" && isDuration(seconds, term)) ? [] : whole;
  });
  const words = wordsOf(text.replaceAll(DURATION, "")).filter((word) => {
    const number = NUMBER.test(word) ? numberOf(word) : NUMERALS[word];
    if (terms.includes(number ?? word) || terms.includes(word)) return false;
    return number !== undefined || NAME.test(word) || names.has(word);
  });
  return [...durations, ...words];
}

/** @param names names that look like ordinary words, such as `web` */
export function* wordingOf(
  shown: ShownCaption | ShownProblem,
  names: ReadonlySet<string>,
): Iterable<Disagreement> {
  const { key, values, text, german } = shown;
  const { insteadOf, compared, obstacle } = "about" in shown ? shown : {};
  const reason = compared?.action[0] === "autoscale" ? compared.action[1] : undefined;
  const link = "subject" in shown ? [shown.link, shown.diagnosis, shown.check, shown.similar] : [];
  const terms = [
    ...termsOf({ key, values, insteadOf, reason, obstacle }),
    ...link.flatMap(termsOf),
    ...derivedNumbers(shown),
  ];
  for (const sentence of [text, german]) {
    const foreign = foreignTerms(sentence, terms, names);
    if (foreign.length > 0)
      yield {
        key,
        shown: sentence,
        actual: `"${foreign.join('", "')}" is not in ${JSON.stringify(values)}, or in CONSTANTS of rules/wording.ts`,
      };
  }
}

export function* wordingRule({ beat, captions, problems }: Picture, truth: Truth): Iterable<Disagreement> {
  const named = [...topWorkloads(truth), ...objectsOfKind(truth, "Service")];
  const names = new Set(named.flatMap(({ metadata }) => metadata.name ?? []));
  for (const shown of [...captions, ...(beat ? [beat] : []), ...problems]) yield* wordingOf(shown, names);
}
