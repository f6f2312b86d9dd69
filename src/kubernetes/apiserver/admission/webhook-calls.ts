/** Calls admission webhooks (apiserver `pkg/admission/plugin/webhook`). */
import { klog } from "../../api/klog";
import { readJson } from "../../../shared/data/read-json";
import { at, isRecord, textsIn } from "../../../shared/data/record";
import { decodeBase64 } from "../../../shared/encoding/base64";
import { mutatingWebhookConfigurations } from "../../api/kinds/webhook-configuration";
import { namespaces } from "../../api/kinds/namespace";
import { applyJsonPatch } from "../../api/patch/json-patch";
import { PatchError } from "../../api/patch/patch-error";
import type { ApiRequest } from "../../../shared/http/http";
import { compileLabelSelector } from "../../api/requests/selector";
import { genericFailure, internalError } from "../../api/requests/status";
import { isApiObject } from "../../api/objects/meta";
import type { ResourceDefinition } from "../../api/resource";
import type { ApiObject, Labels, WebhookConfiguration } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import { apiObservers } from "../observer";
import { scaleOf } from "../registry/scale";
import type { AdmissionAttributes, AdmissionEnvironment, Verdict } from "./plugin";
import { resolveService } from "../aggregation/resolve-service";

type Webhook = NonNullable<WebhookConfiguration["webhooks"]>[0];
/** Rule fields missing from `kubernetes-types`. */
interface Rule {
  readonly operations?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly resources?: readonly string[];
  readonly scope?: string;
}

export function* callWebhooks(
  configurations: ResourceDefinition<WebhookConfiguration>,
  attributes: AdmissionAttributes,
  environment: AdmissionEnvironment,
): Task<Verdict> {
  const { caches, process } = environment;
  const isMutating = configurations === mutatingWebhookConfigurations;
  for (const { metadata } of caches.of(configurations).all()) {
    const configuration = caches.find(configurations, "", metadata.name ?? "");
    if (configuration === undefined) continue;
    const before = attributes.object;
    const verdict = yield* callEach(configuration.webhooks ?? [], isMutating, attributes, environment);
    const observer = apiObservers.get(process.kernel);
    if (verdict !== undefined) {
      observer?.onDenied(configuration, attributes);
      return verdict;
    }
    if (isMutating) observer?.onMutated(configuration, attributes, before);
  }
  return undefined;
}

function* callEach(
  webhooks: readonly Webhook[],
  isMutating: boolean,
  attributes: AdmissionAttributes,
  environment: AdmissionEnvironment,
): Task<Verdict> {
  for (const webhook of webhooks) {
    const request = asRequested(attributes);
    if (!concerns(webhook, request, environment)) continue;
    const response = yield* callWebhook(webhook, request, environment);
    if (typeof response === "string") {
      const { name, failurePolicy } = webhook;
      const why = `failed calling webhook ${JSON.stringify(name)}: failed to call webhook: ${response}`;
      const how = failurePolicy === "Ignore" ? "open" : "closed";
      klog(
        environment.process,
        "W",
        "dispatcher.go:210",
        `Failed calling webhook, failing ${how} ${name}: ${why}`,
      );
      if (how === "open") continue;
      return internalError(why);
    }
    attributes.notes?.warnings.push(...textsIn(response?.["warnings"]));
    if (response?.["allowed"] === false) return denial(webhook, response["status"]);
    const failure = isMutating ? mutate(attributes, response?.["patch"]) : undefined;
    if (failure !== undefined) return failure;
  }
  return undefined;
}

/** A write to the scale subresource updates the parent object, but webhooks receive a Scale. */
function asRequested(attributes: AdmissionAttributes): AdmissionAttributes {
  const { def, requestSubresource: subresource, object, old } = attributes;
  if (subresource !== "scale" || !def.scale || !object || !old) return attributes;
  return { ...attributes, subresource, object: scaleOf(def.scale, object), old: scaleOf(def.scale, old) };
}

/** Whether a request matches a webhook's rules and selectors. */
function concerns(
  { rules = [], namespaceSelector = {}, objectSelector = {} }: Webhook,
  attributes: AdmissionAttributes,
  { caches }: AdmissionEnvironment,
): boolean {
  if (!rules.some((rule) => matches(rule, attributes))) return false;
  const { def, namespace, name, object, old } = attributes;
  const isNamespace = def === namespaces;
  if (def.namespaced || isNamespace) {
    const known = caches.find(namespaces, "", isNamespace ? name : namespace);
    const labels = (isNamespace ? object : undefined)?.metadata.labels ?? known?.metadata.labels;
    if (!compileLabelSelector(namespaceSelector).matches(labels)) return false;
  }
  const labelsOf = (obj: ApiObject | undefined): Labels | undefined => obj?.metadata.labels;
  const selector = compileLabelSelector(objectSelector);
  return [object, old].some((obj) => obj !== undefined && selector.matches(labelsOf(obj)));
}

function matches(rule: Rule, { def, subresource, operation }: AdmissionAttributes): boolean {
  const { operations = [], apiGroups = [], apiVersions = [], resources = [], scope = "*" } = rule;
  const has = (list: readonly string[], wanted: string): boolean =>
    list.includes("*") || list.includes(wanted);
  const part = subresource === "" ? "" : `/${subresource}`;
  const names = [`${def.resource}${part}`, `*${part}`, "*/*", ...(part === "" ? [] : [`${def.resource}/*`])];
  return (
    has(operations, operation) &&
    has(apiGroups, def.group) &&
    has(apiVersions, def.version) &&
    names.some((name) => resources.includes(name)) &&
    (scope === "*" || (scope === "Namespaced") === def.namespaced)
  );
}

/**
 * Returns the webhook's response, or an error message if the call failed. Returns undefined for URL-based webhooks and
 * for backends that send no AdmissionReview, such as stubs.
 */
function* callWebhook(
  { clientConfig, timeoutSeconds = 10 }: Webhook,
  attributes: AdmissionAttributes,
  environment: AdmissionEnvironment,
): Task<Readonly<Record<string, unknown>> | string | undefined> {
  const { service } = clientConfig;
  if (service === undefined) return undefined;
  const { namespace, name, path = "/", port = 443 } = service;
  const url = `Post "https://${name}.${namespace}.svc:${port}${path}?timeout=${timeoutSeconds}s"`;
  const target = resolveService(environment, service);
  if (!target.ok) return `${url}: ${target.error}`;
  const request: ApiRequest = {
    method: "POST",
    path,
    query: {},
    headers: { "content-type": "application/json", "user-agent": "kube-apiserver-admission" },
    body: review(attributes),
  };
  const connection = environment.process.connect(target.value.ip, target.value.port, {
    dialTimeout: timeoutSeconds * SECOND,
  });
  const result = yield* connection.call(request, { timeout: timeoutSeconds * SECOND });
  connection.close();
  if (!result.ok) return undefined;
  const { status, body: responseBody } = isRecord(result.value) ? result.value : {};
  // Stub backends have no certificate and no known paths, so their 404s are ignored.
  if (status === 404 && connection.certificate !== undefined)
    return "the server could not find the requested resource";
  const body = typeof responseBody === "string" ? readJson(responseBody) : responseBody;
  const response = isRecord(body) ? body["response"] : undefined;
  return isRecord(response) ? response : undefined;
}

function review({
  def,
  subresource,
  operation,
  namespace,
  name,
  user,
  object,
  old,
}: AdmissionAttributes): object {
  const { group, version, kind, resource } = def;
  return {
    apiVersion: "admission.k8s.io/v1",
    kind: "AdmissionReview",
    request: {
      uid: object?.metadata.uid ?? old?.metadata.uid ?? "",
      kind:
        subresource === "scale"
          ? { group: "autoscaling", version: "v1", kind: "Scale" }
          : { group, version, kind },
      resource: { group, version, resource },
      ...(subresource === "" ? {} : { subResource: subresource }),
      operation,
      namespace,
      name,
      userInfo: { username: user.name, groups: user.groups },
      object: object ?? null,
      oldObject: old ?? null,
    },
  };
}

function mutate(attributes: AdmissionAttributes, patch: unknown): Verdict {
  const text = typeof patch === "string" ? decodeBase64(patch) : undefined;
  if (text === undefined) return undefined;
  try {
    const { def, object } = attributes;
    const request = asRequested(attributes);
    const changed = applyJsonPatch(request.object, readJson(text));
    if (request.subresource === "scale" && def.scale && object)
      attributes.object = def.scale.withReplicas(object, Number(at(at(changed, "spec"), "replicas") ?? 0));
    else if (isApiObject(changed)) attributes.object = def.applyDefaults(changed);
    return undefined;
  } catch (e) {
    if (e instanceof PatchError) return internalError(e.message);
    throw e;
  }
}

function denial({ name }: Webhook, status: unknown): Verdict {
  const { code, message, reason } = isRecord(status) ? status : {};
  const by = `admission webhook ${JSON.stringify(name)} denied the request`;
  const explanation = textsIn([message, reason]).find((text) => text !== "");
  const why = explanation === undefined ? " without explanation" : `: ${explanation}`;
  const number = typeof code === "number" && code >= 400 ? code : 400;
  return genericFailure(number, by + why, typeof reason === "string" ? reason : "");
}
