/** Validation of Secrets that hold registry credentials. */
import { isRecord } from "../../../shared/data/record";
import { invalid } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import { decodeBase64 } from "../../../shared/encoding/base64";
import { inspectJson } from "../text/json";

/** Go's error for text that is not a JSON object. */
function recordProblem(text: string): string | undefined {
  const { problem } = inspectJson(text);
  if (problem !== undefined) return problem;
  const value: unknown = JSON.parse(text);
  if (value === null || isRecord(value)) return undefined;
  const kind = Array.isArray(value) ? "array" : typeof value === "boolean" ? "bool" : typeof value;
  return `json: cannot unmarshal ${kind} into Go value of type map[string]interface {}`;
}

export const secret: LazyRules["secret"] = {
  validate: ({ data = {} }) =>
    [".dockercfg", ".dockerconfigjson"].flatMap((key) => {
      const value = data[key];
      const problem = value === undefined ? undefined : recordProblem(decodeBase64(value) ?? "");
      if (problem === undefined) return [];
      return [invalid(`data[${key}]`, "<secret contents redacted>", problem)];
    }),
};
