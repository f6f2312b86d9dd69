/** The admission webhook plugins: each installed webhook is called for the writes that match its rules. */
import { Lazy } from "../../../shared/lazy";
import {
  mutatingWebhookConfigurations,
  validatingWebhookConfigurations,
} from "../../api/kinds/webhook-configuration";
import type { ResourceDefinition } from "../../api/resource";
import type { WebhookConfiguration } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { AdmissionAttributes, AdmissionEnvironment, AdmissionPlugin, Verdict } from "./plugin";

/** Calls the webhooks of all configurations of one kind, in sequence. */
export const webhookCalls = new Lazy<
  (
    configurations: ResourceDefinition<WebhookConfiguration>,
    attributes: AdmissionAttributes,
    environment: AdmissionEnvironment,
  ) => Task<Verdict>
>("calls of webhooks");

const plugin = (name: string, configurations: ResourceDefinition<WebhookConfiguration>): AdmissionPlugin => ({
  name,
  isValidating: configurations === validatingWebhookConfigurations,
  // Exempt webhook configurations, so that a broken webhook can always be fixed.
  handles: (def) => def.group !== configurations.group,
  admit: (attributes, environment) =>
    environment.caches.of(configurations).size === 0
      ? undefined
      : webhookCalls.get()(configurations, attributes, environment),
});

export const mutatingWebhooks = plugin("MutatingAdmissionWebhook", mutatingWebhookConfigurations);
export const validatingWebhooks = plugin("ValidatingAdmissionWebhook", validatingWebhookConfigurations);
