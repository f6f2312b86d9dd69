/** Decides which of a release's values the picture hides, as other pictures hide a Secret's. */
import { secretsInText } from "../../shared/secrets/in-text";
import { isSecretSetting, isSecretVariable, isSwitch } from "../../shared/secrets/names";
import type { StoredRevision } from "./stored-revision";

/** A shorter value would be found in a Secret by chance. */
const MIN_CONTAINED_LENGTH = 4;

export function isSecretValue(path: string, { leaves, secretTexts }: StoredRevision): boolean {
  const value = leaves.get(path)?.value;
  if ((typeof value !== "string" && typeof value !== "number") || value === "") return false;
  // A template may drop the line break at the end of a key or certificate.
  const text = String(value).trim();
  // In a list of variables, the name stands beside the value.
  const name = path.endsWith(".value") ? leaves.get(path.replace(/value$/, "name"))?.value : undefined;
  return (
    (isSecretSetting(path) && !isSwitch(path, text)) ||
    (typeof name === "string" && isSecretVariable(name) && !isSwitch(name, text)) ||
    secretsInText(text).length > 0 ||
    secretTexts.some((one) => (text.length < MIN_CONTAINED_LENGTH ? one === value : one.includes(text)))
  );
}
