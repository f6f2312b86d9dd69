/** Validation of container-level restart policies and rules. */
import { notSupported, required, tooMany } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Container } from "../../types";

const POLICIES = ["Always", "Never", "OnFailure"];
const ACTIONS = ["Restart", "RestartAllContainers"];
const OPERATORS = ["In", "NotIn"];
const RULES_MAX = 20;
const CODES_MAX = 255;

export function validateRestart(
  { restartPolicy, restartPolicyRules: rules = [] }: Container,
  isInit: boolean,
  of: string,
  errors: FieldError[],
): void {
  const field = `${of}.restartPolicy`;
  if (restartPolicy !== undefined) {
    if (!POLICIES.includes(restartPolicy)) errors.push(notSupported(field, restartPolicy, POLICIES));
  } else if (rules.length > 0) {
    errors.push(required(field, "must specify restartPolicy when restart rules are used"));
    if (isInit) return;
  }
  if (rules.length > RULES_MAX) errors.push(tooMany(`${field}Rules`, rules.length, RULES_MAX));
  for (const [i, { action = "", exitCodes }] of rules.entries()) {
    const at = `${field}Rules[${i}]`;
    if (!ACTIONS.includes(action)) errors.push(notSupported(`${at}.action`, action, ACTIONS));
    if (exitCodes === undefined) {
      errors.push(required(`${at}.exitCodes`, "must be specified"));
      continue;
    }
    const { operator = "", values = [] } = exitCodes;
    if (!OPERATORS.includes(operator)) {
      errors.push(notSupported(`${at}.exitCodes.operator`, operator, OPERATORS));
    }
    if (values.length > CODES_MAX) {
      errors.push(tooMany(`${at}.exitCodes.values`, values.length, CODES_MAX));
    }
  }
}
