/**
 * `kube-webhook-certgen`: chart Jobs use it to create a webhook certificate and register its CA
 * (`ingress-nginx/images/kube-webhook-certgen/rootfs/{cmd,pkg/k8s}`).
 */
import {
  encodeBase64,
  formatTime,
  issue,
  makeAuthority,
  mutatingWebhookConfigurations,
  NO_NAMES,
  secrets,
  validatingWebhookConfigurations,
  type Status,
} from "../kit/api";
import { isNotFound, type RestClient } from "../kit/client";
import type { Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import type { Task } from "../kit/kernel";
import { podClient } from "../kit/pod-client";
import { MIB, type Call, type Executable } from "../kit/runtime";

const certgen: Executable = function* (call) {
  const [, command] = call.words;
  const client = podClient(call, "kube-webhook-certgen");
  if (client === undefined) return fatal(call, "error building kubernetes config");
  if (command === "create") return yield* create(call, client);
  if (command === "patch") return yield* patch(call, client);
  call.out(
    "Create certificates and patch them to admission hooks\n\nUsage:\n  kube-webhook-certgen [command]\n",
  );
  return 0;
};

function logJson({ err, process }: Call, level: "info" | "fatal", msg: string): void {
  err(`${JSON.stringify({ level, msg, time: formatTime(process.wallTime) })}\n`);
}

function fatal(call: Call, text: string): number {
  logJson(call, "fatal", text);
  return 1;
}

const flag = ({ words }: Call, name: string, usual = ""): string => flagOf(words, name) ?? usual;

/** Creates the Secret with the webhook's certificate unless it exists. */
function* create(call: Call, client: RestClient): Task<number> {
  const [namespace, name] = [flag(call, "namespace"), flag(call, "secret-name")];
  const known = yield* client.get(secrets, namespace, name);
  if (known.ok) {
    logJson(call, "info", "secret already exists");
    return 0;
  }
  if (!isNotFound(known.error)) return fatal(call, `error getting secret: ${known.error.message}`);
  logJson(call, "info", "creating new secret");
  const authority = makeAuthority(`nil1 ${namespace}/${name}`);
  const dns = flag(call, "host").split(",");
  const pair = issue(authority, [["O", "nil2"]], ["server auth"], { ...NO_NAMES, dns });
  const data = {
    ca: encodeBase64(authority.certificate),
    [flag(call, "cert-name", "cert")]: encodeBase64(pair.certificate),
    [flag(call, "key-name", "key")]: encodeBase64(pair.key),
  };
  const body = { apiVersion: "v1", kind: "Secret", metadata: { name, namespace }, type: "Opaque", data };
  const made = yield* client.create(secrets, namespace, body);
  return made.ok ? 0 : fatal(call, `failed creating secret: ${made.error.message}`);
}

/** Sets the CA bundle in the webhook configurations. */
function* patch(call: Call, client: RestClient): Task<number> {
  const [namespace, name] = [flag(call, "namespace"), flag(call, "secret-name")];
  const secret = yield* client.get(secrets, namespace, name);
  const ca = secret.ok ? secret.value.data?.["ca"] : undefined;
  if (ca === undefined) return fatal(call, `no secret with '${name}' in '${namespace}'`);
  const isWanted = (which: string): boolean => flag(call, which, "true") !== "false";
  const failurePolicy = flag(call, "patch-failure-policy");
  const webhook = flag(call, "webhook-name");
  for (const [which, def] of [
    ["patch-validating", validatingWebhookConfigurations],
    ["patch-mutating", mutatingWebhookConfigurations],
  ] as const) {
    if (!isWanted(which)) continue;
    const found = yield* client.get(def, undefined, webhook);
    if (!found.ok) return fatal(call, `failed getting webhook: ${messageOf(found.error)}`);
    const webhooks = (found.value.webhooks ?? []).map((hook) => ({
      ...hook,
      clientConfig: { ...hook.clientConfig, caBundle: ca },
      ...(failurePolicy === "" ? {} : { failurePolicy }),
    }));
    const written = yield* client.update(def, { ...found.value, webhooks });
    if (!written.ok) return fatal(call, `failed patching webhook: ${messageOf(written.error)}`);
  }
  logJson(call, "info", "Patched hook(s)");
  return 0;
}

const messageOf = ({ message = "" }: Status): string => message;

export const CERTGENS: readonly Entry[] = [
  {
    names:
      "registry.k8s.io/ingress-nginx/kube-webhook-certgen jettech/kube-webhook-certgen " +
      "ghcr.io/jkroepke/kube-webhook-certgen rancher/mirrored-ingress-nginx-kube-webhook-certgen",
    callsApi: true,
    tags: "*",
    base: [],
    size: 20 * MIB,
    tools: "none",
    entrypoint: ["/kube-webhook-certgen"],
    user: "65532",
    programs: { "kube-webhook-certgen": certgen },
  },
];
