/** The SealedSecrets controller: holds a key, serves its certificate and unseals Secrets. */
import { plain } from "../kit/responses";
import {
  decodeBase64,
  encodeBase64,
  isControlledBy,
  issue,
  makeAuthority,
  secrets,
  type ApiObject,
} from "../kit/api";
import { EventRecorder, objectRef, type RestClient } from "../kit/client";
import { definitionOf } from "../kit/custom-kinds";
import type { Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";
import { getObject, isUpToDate, ownedBy, patchStatus } from "../kit/objects";
import type { Custom } from "../kit/operands";
import { podClient } from "../kit/pod-client";
import { reconcile } from "../kit/reconcile";
import { MIB, type Executable } from "../kit/runtime";
import { at, isRecord, textIn } from "../kit/shared";
import { standIn, standInThat, UNKNOWN } from "../kit/stand-in";
import { SEALED, unseal } from "./sealed";

const KIND = definitionOf("bitnami.com/v1alpha1", "SealedSecret", "sealedsecrets", true);
const KEY = `${SEALED}/sealed-secrets-key`;

/** Returns the certificates of all sealing keys, generating a key if there is none. */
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

/** @returns an error message if unsealing fails */
function* open(
  client: RestClient,
  sealed: Custom,
  keys: readonly string[],
  known?: ApiObject,
): Task<string | undefined> {
  const { namespace, name } = sealed.metadata;
  const given = at(sealed.spec, "encryptedData");
  const values = Object.keys(isRecord(given) ? given : {}).map((key) => [
    key,
    keys.map((one) => unseal(textIn(given, key), one, sealed.metadata)).find((value) => value !== undefined),
  ]);
  const shut = values.filter(([, value]) => value === undefined).map(([key]) => key);
  if (shut.length > 0) return `no key could decrypt secret (${shut.join(", ")})`;
  if (known !== undefined && !isControlledBy(known, sealed))
    return `failed update: Resource "${name}" already exists and is not managed by SealedSecret`;
  const [labels, annotations] = ["labels", "annotations"].map((field) =>
    at(sealed.spec, `template.metadata.${field}`),
  );
  const owned = ownedBy(sealed, secrets, { name }, { type: at(sealed.spec, "template.type") });
  const body = {
    ...owned,
    metadata: { ...owned.metadata, labels, annotations },
    data: Object.fromEntries(values),
  };
  const written = yield* client.patch(secrets, namespace, name, {
    type: "apply",
    manager: "controller",
    body: JSON.parse(JSON.stringify(body)),
  });
  return written.ok ? undefined : (written.error.message ?? "");
}

function* sync(client: RestClient, recorder: EventRecorder, sealed: Custom, keys: readonly string[]): Task {
  const { namespace, name, generation } = sealed.metadata;
  const known = yield* getObject(client, secrets, namespace, name);
  const synced = { conditions: [{ type: "Synced", status: "True" }], observedGeneration: generation };
  if (known !== undefined && isUpToDate(sealed, { status: synced })) return;
  const problem = yield* open(client, sealed, keys, known);
  if (problem === undefined)
    recorder.event(objectRef(sealed), "Normal", "Unsealed", "SealedSecret unsealed successfully");
  else recorder.event(objectRef(sealed), "Warning", "ErrUnsealFailed", `Failed to unseal: ${problem}`);
  const failed = { ...synced, conditions: [{ type: "Synced", status: "False", message: problem }] };
  yield* patchStatus(client, KIND, sealed, problem === undefined ? synced : failed);
}

const controller: Executable = function* (call) {
  const { isMain, sandbox } = call.context;
  const client = isMain ? podClient(call, "controller") : undefined;
  if (client === undefined) return yield* standIn(call);
  const keys = yield* keysIn(client, sandbox.namespace, sandbox.podUid);
  const recorder = new EventRecorder(client, "sealed-secrets");
  reconcile(client, call, {
    for: KIND,
    owns: [secrets],
    reconcile: (one) => sync(client, recorder, one, keys),
  });
  return yield* standInThat(call, ({ path }) =>
    plain(path === "/v1/cert.pem" ? (keys.at(-1) ?? "") : "ok\n"),
  );
};

export const IMAGES: readonly Entry[] = [
  {
    ...UNKNOWN,
    names: "bitnami/sealed-secrets-controller",
    callsApi: true,
    tags: "any",
    base: [],
    size: 25 * MIB,
    anything: controller,
  },
];
