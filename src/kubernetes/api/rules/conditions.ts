/** Validation of metav1.Condition (apimachinery `pkg/apis/meta/v1/validation`). */
import { addInvalidErrors, duplicate, invalid, notSupported, required, tooLong } from "../field-error";
import type { FieldError } from "../field-error";
import { isQualifiedName } from "../validation/names";

interface Condition {
  readonly type?: string;
  readonly status?: string;
  readonly observedGeneration?: number;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
}

const STATUSES = ["False", "True", "Unknown"];
const REASON = "[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?";
const REASON_TEXT =
  "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric " +
  "characters or '_,:', and must end with an alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or " +
  `'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is '${REASON}')`;
const REASON_MAX = 1024;
const MESSAGE_MAX = 32_768;

export function validateConditions(list: readonly Condition[] = [], field: string): FieldError[] {
  const errors: FieldError[] = [];
  const seen = new Set<string>();
  for (const [i, condition] of list.entries()) {
    const at = `${field}[${i}]`;
    const { type = "", status = "", reason = "", message = "", observedGeneration = 0 } = condition;
    if (seen.has(type)) errors.push(duplicate(`${at}.type`, type));
    seen.add(type);
    addInvalidErrors(isQualifiedName(type), `${at}.type`, type, errors);
    if (!STATUSES.includes(status)) errors.push(notSupported(`${at}.status`, status, STATUSES));
    if (observedGeneration < 0) {
      const text = "must be greater than or equal to zero";
      errors.push(invalid(`${at}.observedGeneration`, observedGeneration, text));
    }
    if (!condition.lastTransitionTime) errors.push(required(`${at}.lastTransitionTime`, "must be set"));
    if (reason === "") errors.push(required(`${at}.reason`, "must be set"));
    else if (!new RegExp(`^${REASON}$`).test(reason))
      errors.push(invalid(`${at}.reason`, reason, REASON_TEXT));
    if (reason.length > REASON_MAX) errors.push(tooLong(`${at}.reason`, REASON_MAX));
    if (message.length > MESSAGE_MAX) errors.push(tooLong(`${at}.message`, MESSAGE_MAX));
  }
  return errors;
}
