/** Finds valid objects that almost certainly do something else than their author means. */
import { ingresses } from "../../../kubernetes/api/kinds/ingress";
import { secrets } from "../../../kubernetes/api/kinds/secret";
import type { ResourceDefinition } from "../../../kubernetes/api/resource";
import { at, listIn } from "../../../shared/data/record";
import { decodeBase64 } from "../../../shared/encoding/base64";
import { labelsIn } from "../../../shared/kubernetes/object-summary";
import { childPath, FINDINGS_MAX, type Finding } from "./finding";

/** Binary data is valid too, but an encoded key is longer than this, or padded. */
const TYPED_WORD = /^[a-z\d]{4,28}$/i;

const unencodedValues = (secret: unknown): Finding[] =>
  Object.entries(labelsIn(at(secret, "data")))
    .filter(([, value]) => TYPED_WORD.test(value) && decodeBase64(value) === undefined)
    .map(([key]) => ({
      path: childPath("data", key),
      part: "value",
      reason: { type: "unencoded-secret" },
      isWarning: true,
    }));

const hasOnly = (rule: unknown, key: string, other: string): boolean =>
  Boolean(at(rule, key)) && !at(rule, other);

const splitRules = (ingress: unknown): Finding[] =>
  listIn(at(ingress, "spec.rules")).flatMap((rule, i, rules): Finding[] =>
    hasOnly(rule, "http", "host") && hasOnly(rules[i - 1], "host", "http")
      ? [{ path: `spec.rules[${i}].http`, part: "key", reason: { type: "split-rule" }, isWarning: true }]
      : [],
  );

/** @param object without its unknown fields and values of a wrong type */
export function likelyMistakes(def: ResourceDefinition, object: unknown): readonly Finding[] {
  if (def === secrets) return unencodedValues(object).slice(0, FINDINGS_MAX);
  return def === ingresses ? splitRules(object).slice(0, FINDINGS_MAX) : [];
}
