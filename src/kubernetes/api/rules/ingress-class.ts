import { addInvalidErrors, forbiddenField, invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import type { IngressClass } from "../types";
import { isDns1123Label, isDns1123Subdomain, isPathSegment } from "../validation/names";
import { immutable } from "../validation/object-meta";

const CONTROLLER_MAX = 250;
const PATH_REGEX = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";
const PATH_CHARACTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789/-._~%!$&'()*+,;=:";
const SCOPES: readonly string[] = ["Cluster", "Namespace"];

/** Validates a domain-prefixed path, such as `acme.io/foo`. */
function validateController(controller: string, errors: FieldError[]): void {
  const slash = controller.indexOf("/");
  const path = controller.slice(slash + 1);
  if (slash <= 0 || path === "") {
    const text = 'must be a domain-prefixed path (such as "acme.io/foo")';
    errors.push(invalid("spec.controller", controller, text));
    return;
  }
  for (const text of isDns1123Subdomain(controller.slice(0, slash), false)) {
    errors.push(invalid("spec.controller", controller, text));
  }
  if (!path.split("").every((c) => PATH_CHARACTERS.includes(c))) {
    errors.push(
      invalid("spec.controller", controller, `Invalid path (regex used for validation is '${PATH_REGEX}')`),
    );
  }
}

function validate({ spec }: IngressClass): FieldError[] {
  const errors: FieldError[] = [];
  const controller = spec.controller ?? "";
  if (controller.length > CONTROLLER_MAX) {
    const message = `Too long: may not be more than ${CONTROLLER_MAX} bytes`;
    errors.push({ type: "FieldValueTooLong", field: "spec.controller", message });
  }
  if (controller === "") errors.push(required("spec.controller"));
  else validateController(controller, errors);
  const { parameters } = spec;
  if (parameters === undefined) return errors;
  const { apiGroup, scope, namespace } = parameters;
  const field = "spec.parameters";
  if (apiGroup !== undefined)
    addInvalidErrors(isDns1123Subdomain(apiGroup, false), `${field}.apiGroup`, apiGroup, errors);
  for (const key of ["kind", "name"] as const) {
    const value = parameters[key] ?? "";
    if (value === "") errors.push(required(`${field}.${key}`, `${key} is required`));
    else addInvalidErrors(isPathSegment(value, false), `${field}.${key}`, value, errors);
  }
  const text = `\`parameters.scope\` is set to '${scope}'`;
  if (scope === undefined) errors.push(required(`${field}.scope`));
  else if (!SCOPES.includes(scope)) errors.push(notSupported(`${field}.scope`, scope, SCOPES));
  else if (scope === "Cluster") {
    if (namespace !== undefined) errors.push(forbiddenField(`${field}.namespace`, text));
  } else if (namespace === undefined) errors.push(required(`${field}.namespace`, text));
  else addInvalidErrors(isDns1123Label(namespace, false), `${field}.namespace`, namespace, errors);
  return errors;
}

export const ingressClass: LazyRules["ingressClass"] = {
  defaults(ingressClass) {
    const { spec } = ingressClass;
    if (spec.parameters === undefined || spec.parameters.scope !== undefined) return ingressClass;
    return { ...ingressClass, spec: { ...spec, parameters: { ...spec.parameters, scope: "Cluster" } } };
  },
  validate,
  validateUpdate(next, prev) {
    const errors = validate(next);
    immutable(next.spec.controller, prev.spec.controller, "spec.controller", errors);
    return errors;
  },
};
