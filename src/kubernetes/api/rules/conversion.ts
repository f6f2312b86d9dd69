/** Validation of CRD conversion webhooks (apiextensions `validation.go` validateCustomResourceConversion). */
import { forbiddenField, invalid, required, type FieldError } from "../field-error";
import type { CustomResourceDefinition } from "../types";
import { validateWebhookClient } from "./webhook-client";
import { oneOf } from "../validation/ports";

const REVIEW_VERSIONS = ["v1", "v1beta1"];

export function validateConversion({ spec }: CustomResourceDefinition): FieldError[] {
  const errors: FieldError[] = [];
  if (spec.conversion === undefined) return errors;
  const { strategy, webhook } = spec.conversion;
  const at = "spec.conversion";
  oneOf(strategy, ["None", "Webhook"], `${at}.strategy`, errors);
  if (strategy !== "Webhook") {
    const text = "should not be set when strategy is not set to Webhook";
    if (webhook?.clientConfig) errors.push(forbiddenField(`${at}.webhookClientConfig`, text));
    if (webhook?.conversionReviewVersions?.length)
      errors.push(forbiddenField(`${at}.conversionReviewVersions`, text));
    return errors;
  }
  if (webhook?.clientConfig === undefined)
    errors.push(required(`${at}.webhookClientConfig`, "required when strategy is set to Webhook"));
  else validateWebhookClient(webhook.clientConfig, `${at}.webhookClientConfig`, errors);
  const versions = webhook?.conversionReviewVersions ?? [];
  const field = `${at}.conversionReviewVersions`;
  const known = REVIEW_VERSIONS.join(", ");
  if (versions.length === 0) errors.push(required(field));
  else if (!versions.some((version) => REVIEW_VERSIONS.includes(version)))
    errors.push(invalid(field, versions, `must include at least one of ${known}`));
  return errors;
}
