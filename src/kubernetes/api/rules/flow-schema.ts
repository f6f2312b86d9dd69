/** Validation of FlowSchemas (`pkg/apis/flowcontrol/validation`). */
import { deepEqual } from "../../../shared/data/deep-equal";
import { invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { FlowSchema } from "../types";
import { validateConditionTypes, validateFlowRule } from "./flow";
import { isDns1123Subdomain } from "../validation/names";
import { MANDATORY_FLOW_SCHEMAS } from "../kinds/flow-defaults";

const PRECEDENCE_MAX = 10_000;
const DISTINGUISHERS = ["ByNamespace", "ByUser"];

function validate({ metadata, spec }: FlowSchema): FieldError[] {
  const errors: FieldError[] = [];
  const precedence = spec.matchingPrecedence ?? 0;
  const bad = (text: string) => errors.push(invalid("spec.matchingPrecedence", precedence, text));
  if (precedence <= 0) bad("must be a positive value");
  if (precedence > PRECEDENCE_MAX) bad(`must not be greater than ${PRECEDENCE_MAX}`);
  if (precedence === 1 && metadata.name !== "exempt") {
    bad("only the schema named 'exempt' may have matchingPrecedence 1");
  }
  const method = spec.distinguisherMethod;
  if (method !== undefined && !DISTINGUISHERS.includes(method.type)) {
    errors.push(notSupported("spec.distinguisherMethod.type", { Type: method.type ?? "" }, DISTINGUISHERS));
  }
  const level = spec.priorityLevelConfiguration?.name ?? "";
  const at = "spec.priorityLevelConfiguration.name";
  if (level === "") errors.push(required(at, "must reference a priority level"));
  else for (const text of isDns1123Subdomain(level, false)) errors.push(invalid(at, level, text));
  for (const [i, rule] of (spec.rules ?? []).entries()) validateFlowRule(rule, `spec.rules[${i}]`, errors);
  const fixed = MANDATORY_FLOW_SCHEMAS.find(({ name }) => name === metadata.name);
  if (fixed !== undefined && !deepEqual(fixed.spec, spec)) {
    errors.push(invalid("spec", spec, `spec of '${metadata.name}' must equal the fixed value`));
  }
  return errors;
}

export const flowSchema = {
  validate,
  validateStatusUpdate: ({ status }: FlowSchema): FieldError[] => validateConditionTypes(status.conditions),
};
