/** Which values are tried: placeholders, unless the manifests behave differently with them. */
import { compareText } from "../../shared/compare";
import type { Manifest } from "../input/manifests";
import type { Deployed } from "../environment/deploy";
import { err, ok, type Result } from "../../shared/result";
import { redacted } from "./redact";

/** `none`: none were found. `real`: they are in the run, which is therefore not saved. */
export type SecretsUsed = "none" | "replaced" | "real";

export interface Chosen<T> {
  readonly arrived: T;
  readonly secrets: SecretsUsed;
  /** A sentence about that run, as it may be printed. */
  readonly censor: (sentence: string) => string;
}

/** Where a sentence quotes what a program printed. That can be any piece of a secret, in any encoding. */
const OUTPUT = /(log ends with|probe (?:failed|errored):(?! (?:HTTP probe|Get "|dial tcp))|HookError:).*/s;

const asItIs = (sentence: string): string => sentence;

/** @returns in `Err` what the API server refuses, without secrets */
export function deployRedacted<T extends Deployed>(
  manifests: readonly Manifest[],
  arrive: (manifests: readonly Manifest[]) => Result<T, string>,
): Result<Chosen<T>, string> {
  // Placeholders can hide a fault as well as cause one: only the real values tell.
  const real = arrive(manifests);
  const safe = redacted(manifests);
  if (!real.ok) return err(safe?.replace(real.error) ?? real.error);
  if (safe === undefined) return ok({ arrived: real.value, secrets: "none", censor: asItIs });
  const other = arrive(safe.manifests);
  // Times, addresses and the names of pods differ between any two runs.
  const gist = (sentence: string): string => safe.replace(sentence).replaceAll(/\S*[\d-]\S*/g, "");
  const outcome = ({ troubles, copies, idle }: Deployed): string =>
    JSON.stringify([
      troubles.map(({ id, reasons }) => [id, reasons.map(gist)]),
      [...copies].map(String).sort(compareText),
      idle,
    ]);
  if (other.ok && outcome(other.value) === outcome(real.value))
    return ok({ arrived: other.value, secrets: "replaced", censor: asItIs });
  // What was also said without the real values has none of them.
  const harmless = new Set(other.ok ? other.value.troubles.flatMap(({ reasons }) => reasons) : []);
  const censor = (sentence: string): string => {
    const replaced = safe.replace(sentence);
    if (harmless.has(sentence)) return sentence;
    return harmless.has(replaced)
      ? replaced
      : safe.replace(sentence.replace(OUTPUT, "$1 (left out: it may have secrets)."));
  };
  return ok({ arrived: real.value, secrets: "real", censor });
}
