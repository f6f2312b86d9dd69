/** The controller of SealedSecrets: keeps a key, shows its certificate, and makes Secrets of what is sealed with it. */
import { at, isRecord, textIn } from "../../shared/record";
import { plain } from "../kit/answers";
import {
  controllerRef,
  decodeBase64,
  encodeBase64,
  isControlledBy,
  issue,
  makeAuthority,
  secrets,
} from "../kit/api";
import { EventRecorder, objectRef, type RestClient } from "../kit/client";
import { definitionOf, follow } from "../kit/custom-kinds";
import type { Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";
import type { Custom } from "../kit/operands";
import { podClient } from "../kit/pod-client";
import { MIB, type Executable } from "../kit/runtime";
import { standIn, standInThat, UNKNOWN } from "../kit/stand-in";
import { SEALED, unseal } from "./sealed";

const KIND = definitionOf("bitnami.com/v1alpha1", "SealedSecret", "sealedsecrets", true);
const KEY = `${SEALED}/sealed-secrets-key`;

/** The certificates of all its keys; the first key is made now. */
function* keysIn(client: RestClient, namespace: string, seed: string): Task<readonly string[]> {
  for (; ; yield SECOND) {
    const found = yield* client.list(secrets, namespace, { labelSelector: KEY });
    if (!found.ok) continue;
    const known = found.value.items.map(({ data }) => decodeBase64(textIn(data, "tls.crt")) ?? "");
    if (known.length > 0) return known;
    const { certificate, key } = issue(makeAuthority(seed), [["CN", seed]], []);
    const metadata = { generateName: "sealed-secrets-key", labels: { [KEY]: "active" } };
    const data = { "tls.crt": encodeBase64(certificate), "tls.key": encodeBase64(key) };
    const body = { apiVersion: "v1", kind: "Secret", metadata, type: "kubernetes.io/tls", data };
    yield* client.create(secrets, namespace, body);
  }
}

/** @returns why there is no Secret of it */
function* open(client: RestClient, sealed: Custom, keys: readonly string[]): Task<string | undefined> {
  const { namespace, name } = sealed.metadata;
  const given = at(sealed.spec, "encryptedData");
  const values = Object.keys(isRecord(given) ? given : {}).map((key) => [
    key,
    keys.map((one) => unseal(textIn(given, key), one, sealed.metadata)).find((value) => value !== undefined),
  ]);
  const shut = values.filter(([, value]) => value === undefined).map(([key]) => key);
  if (shut.length > 0) return `no key could decrypt secret (${shut.join(", ")})`;
  const known = yield* client.get(secrets, namespace, name, { quiet: true });
  if (known.ok && !isControlledBy(known.value, sealed))
    return `failed update: Resource "${name}" already exists and is not managed by SealedSecret`;
  const [labels, annotations] = ["labels", "annotations"].map((field) =>
    at(sealed.spec, `template.metadata.${field}`),
  );
  const metadata = { name, namespace, labels, annotations, ownerReferences: [controllerRef(sealed)] };
  const body = {
    apiVersion: "v1",
    kind: "Secret",
    metadata,
    type: at(sealed.spec, "template.type"),
    data: Object.fromEntries(values),
  };
  const written = yield* client.patch(secrets, namespace, name, {
    type: "apply",
    manager: "controller",
    body: JSON.parse(JSON.stringify(body)),
  });
  return written.ok ? undefined : (written.error.message ?? "");
}

function* tend(client: RestClient, keys: readonly string[]): Task {
  const recorder = new EventRecorder(client, "sealed-secrets");
  const [all, made] = [follow(client, KIND), follow(client, secrets)];
  const seen = new Map<string, number | undefined>();
  made.addHandler({ onDelete: ({ metadata }) => void seen.delete(metadata.ownerReferences?.[0]?.uid ?? "") });
  for (; ; yield SECOND)
    for (const sealed of all.list()) {
      const { namespace, name, uid, generation } = sealed.metadata;
      if (seen.get(uid) === generation) continue;
      seen.set(uid, generation);
      const problem = yield* open(client, sealed, keys);
      if (problem === undefined)
        recorder.event(objectRef(sealed), "Normal", "Unsealed", "SealedSecret unsealed successfully");
      else recorder.event(objectRef(sealed), "Warning", "ErrUnsealFailed", `Failed to unseal: ${problem}`);
      const conditions = [
        {
          type: "Synced",
          status: problem === undefined ? "True" : "False",
          ...(problem && { message: problem }),
        },
      ];
      const body = { status: { conditions, observedGeneration: generation } };
      yield* client.patch(KIND, namespace, name, { type: "merge", body, subresource: "status" });
    }
}

const controller: Executable = function* (call) {
  const { isMain, sandbox } = call.context;
  const client = isMain ? podClient(call, "controller") : undefined;
  if (client === undefined) return yield* standIn(call);
  const keys = yield* keysIn(client, sandbox.namespace, sandbox.podUid);
  call.process.spawn("unseal", tend(client, keys));
  return yield* standInThat(call, ({ path }) =>
    plain(path === "/v1/cert.pem" ? (keys.at(-1) ?? "") : "ok\n"),
  );
};

export const IMAGES: readonly Entry[] = [
  {
    ...UNKNOWN,
    names: "bitnami/sealed-secrets-controller",
    asksApi: true,
    tags: "any",
    base: [],
    size: 25 * MIB,
    anything: controller,
  },
];
