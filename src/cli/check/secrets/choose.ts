/** Runs with placeholders for secrets, unless the manifests behave differently with them. */
import { withoutQuotedValues } from "../../../shared/kubernetes/quoted-secret";
import { compareText } from "../../../shared/text/compare";
import type { Manifest } from "../input/manifests";
import type { Deployed } from "../environment/deploy";
import { err, ok, type Result } from "../../../shared/result";
import { logSentences, withoutOutput } from "./quoted-output";
import { redactManifests } from "./redact";

/** `none`: the manifests have no secrets. `real`: the run uses the real values, so it is not saved. */
export type SecretsUsed = "none" | "replaced" | "real";

export interface WithSecretsUsed<T> {
  readonly arrived: T;
  readonly secrets: SecretsUsed;
  /** Removes secrets from a message about the run. Why's first reason, which a scenario gives, quotes no log. */
  readonly censor: (sentence: string) => string;
}

const unchanged = (sentence: string): string => sentence;

/** @returns the API server's rejection as `Err`, with secrets replaced */
export function deployRedacted<T extends Deployed>(
  manifests: readonly Manifest[],
  deploy: (manifests: readonly Manifest[]) => Result<T, string>,
): Result<WithSecretsUsed<T>, string> {
  // Placeholders can hide a failure as well as cause one, so the real values are the reference.
  const real = deploy(manifests);
  const safe = redactManifests(manifests);
  if (!real.ok) return err(safe?.replace(withoutQuotedValues(real.error)) ?? real.error);
  if (safe === undefined) return ok({ arrived: real.value, secrets: "none", censor: unchanged });
  const other = deploy(safe.manifests);
  // Times, addresses and the names of pods differ between any two runs.
  const normalize = (sentence: string): string => safe.replace(sentence).replaceAll(/\S*[\d-]\S*/g, "");
  const outcome = ({ troubles, copies, idle }: Deployed): string =>
    JSON.stringify([
      troubles.map(({ id, reasons }) => [id, reasons.map(normalize)]),
      [...copies].map(String).sort(compareText),
      idle,
    ]);
  // A changed delay may show only in a scenario.
  if (other.ok && !safe.mayChangeDelays && outcome(other.value) === outcome(real.value))
    return ok({ arrived: other.value, secrets: "replaced", censor: unchanged });
  // A message that the redacted run also produced contains no secret.
  const harmless = new Set(other.ok ? other.value.troubles.flatMap(({ reasons }) => reasons) : []);
  const sensitive = [
    ...real.value.troubles.flatMap((trouble) => trouble.sensitive ?? []),
    ...real.value.faults.flatMap(({ reasons }) => logSentences(reasons)),
  ].toSorted((a, b) => b.length - a.length);
  const censor = (sentence: string): string => {
    const replaced = safe.replace(sentence);
    if (harmless.has(sentence)) return sentence;
    return harmless.has(replaced) ? replaced : safe.replace(withoutOutput(sentence, sensitive));
  };
  return ok({ arrived: real.value, secrets: "real", censor });
}
