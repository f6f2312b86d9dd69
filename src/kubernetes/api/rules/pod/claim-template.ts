/** Validation of an ephemeral volume's claim template. */
import { forbiddenField } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Volume } from "../../types";
import { validateAnnotations, validateLabels } from "../../validation/object-meta";
import { validateClaimSpec } from "../persistent-volume-claim";

type Template = NonNullable<NonNullable<Volume["ephemeral"]>["volumeClaimTemplate"]>;

export function validateClaimTemplate(
  { metadata, spec }: Template,
  field: string,
  errors: FieldError[],
): void {
  const { annotations = {}, labels = {}, ...others } = metadata ?? {};
  validateAnnotations(annotations, `${field}.metadata.annotations`, errors);
  validateLabels(labels, `${field}.metadata.labels`, errors);
  for (const key in others) errors.push(forbiddenField(`${field}.metadata.${key}`, "cannot be set"));
  validateClaimSpec(spec ?? {}, `${field}.spec`, errors);
}
