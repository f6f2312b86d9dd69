import { ageColumn, column, nameColumn } from "../columns";
import { lazyRules } from "../lazy-rules";
import { defineResource, type ResourceDefinition } from "../resource";
import type { WebhookConfiguration } from "../types";

function webhookConfigurations(which: "Mutating" | "Validating"): ResourceDefinition<WebhookConfiguration> {
  return defineResource<WebhookConfiguration>({
    group: "admissionregistration.k8s.io",
    version: "v1",
    kind: `${which}WebhookConfiguration`,
    resource: `${which.toLowerCase()}webhookconfigurations`,
    categories: ["api-extensions"],
    namespaced: false,
    counted: (config) => config.webhooks,
    columns: [
      nameColumn(),
      column("Webhooks", ({ webhooks = [] }) => webhooks.length, { type: "integer" }),
      ageColumn(),
    ],
    defaults: (config) => lazyRules.get().webhooks.defaults?.(config) ?? config,
    validate: (config) => lazyRules.get().webhooks.validate(config),
  });
}

export const mutatingWebhookConfigurations = webhookConfigurations("Mutating");
export const validatingWebhookConfigurations = webhookConfigurations("Validating");
