/** Copies the CAs and ServiceAccount keys between masters through a Secret (cmd/kubeadm/app/phases/copycerts). */
import { err, ok, type Result } from "../../shared/result";
import { secrets } from "../../kubernetes/api/kinds/secret";
import { formatTime } from "../../shared/time/time";
import type { RestClient } from "../../kubernetes/client/rest-client";
import type { Task } from "../../machine/kernel/task";
import { MINUTE } from "../../machine/kernel/time";
import { decrypt, encrypt, newCertificateKey } from "../../tools/terminal/programs/kubeadm/certificate-key";
import { newToken } from "../../tools/terminal/programs/kubeadm/kubeadm";
import type { ShellIo } from "../../machine/userland/shell/shell-io";
import { PKI } from "../bootstrap/certificates";
import { BOOTSTRAPPERS, grantRead, post } from "../bootstrap/kubeadm-config";
import type { HttpRequestSpec } from "../commands";
import { adminClient, API_CALL } from "./admin-client";
import { logPhase, poll, retryUntilOk, send } from "./phases";
import type { GoFlags } from "../../shared/programs/go-flags";
import { textIn } from "../../shared/data/record";
import { readKubeadmConfig } from "../../tools/terminal/programs/kubeadm/cluster-configuration";

const NAMESPACE = "kube-system";
const SECRET = "kubeadm-certs";
const LOCATION = `Secret "${SECRET}" in the "${NAMESPACE}" Namespace`;
const LIFETIME = 120 * MINUTE;

/** The shared files, each with the description that kubeadm uses in error messages. */
const SHARED_FILES = [
  ["ca.crt", "certificate for CA"],
  ["ca.key", "key for CA"],
  ["sa.key", "key for service account"],
  ["sa.pub", "key for service account"],
  ["front-proxy-ca.crt", "certificate for front-proxy CA"],
  ["front-proxy-ca.key", "key for front-proxy CA"],
  ["etcd/ca.crt", "certificate for etcd CA"],
  ["etcd/ca.key", "key for etcd CA"],
] as const;

const dataKey = (file: string): string => file.replace("/", "-");

/** Returns an error for the first shared file that this machine lacks. */
export function missingSharedFile(io: ShellIo): string | undefined {
  const missing = SHARED_FILES.find(([file]) => !io.files.isFile(`${PKI}/${file}`));
  return missing && `failure loading ${missing[1]}: open ${PKI}/${missing[0]}: no such file or directory`;
}

/** Creates the token that owns the Secret. When it expires, the garbage collector deletes the Secret. */
function* createOwner(io: ShellIo, client: RestClient): Task<Result<object, string>> {
  const [id, secret] = newToken(io).split(".");
  const name = `bootstrap-token-${id}`;
  const request = post("api/v1", NAMESPACE, "secrets", {
    metadata: { name },
    type: "bootstrap.kubernetes.io/token",
    stringData: {
      "token-id": id,
      "token-secret": secret,
      description: `Proxy for managing TTL for the ${SECRET} secret`,
      expiration: formatTime(io.process.wallTime + LIFETIME),
    },
  });
  const error = yield* retryUntilOk(io, () => send(client, request, API_CALL), MINUTE);
  if (error !== undefined) return err(`error creating token: ${error}`);
  const token = yield* poll(io, () => client.get(secrets, NAMESPACE, name, API_CALL), MINUTE);
  if (!token.ok) return err(`error to get token reference: ${token.error.message}`);
  const { uid } = token.value.metadata;
  return ok({ apiVersion: "v1", kind: "Secret", name, uid, controller: true, blockOwnerDeletion: true });
}

/** The `upload-certs` phase. Returns the certificate key, or undefined without `--upload-certs`. */
export function* uploadCerts(io: ShellIo, flags: GoFlags): Task<Result<string | undefined, string>> {
  if (!flags.has("upload-certs")) {
    logPhase(io, "upload-certs", "Skipping phase. Please see --upload-certs");
    return ok(undefined);
  }
  const client = yield* adminClient(io, flags.value("kubeconfig"));
  if (!client.ok) return client;
  const key =
    flags.value("certificate-key") ||
    textIn(readKubeadmConfig(io, "InitConfiguration"), "certificateKey") ||
    newCertificateKey(io.process.kernel);
  logPhase(io, "upload-certs", `Storing the certificates in ${LOCATION}`);
  if (flags.has("dry-run")) logPhase(io, "dryrun", `Would create ${LOCATION}`);
  else {
    const error = yield* storeSecret(io, client.value, key);
    if (error !== undefined) return err(`error uploading certs: ${error}`);
  }
  if (flags.has("skip-certificate-key-print")) return ok("<value withheld>");
  logPhase(io, "upload-certs", `Using certificate key:\n${key}`);
  return ok(key);
}

function* storeSecret(io: ShellIo, client: RestClient, key: string): Task<string | undefined> {
  const owner = yield* createOwner(io, client);
  if (!owner.ok) return owner.error;
  const data = SHARED_FILES.map(([file]): [string, string] => {
    const text = io.files.read(`${PKI}/${file}`);
    return [dataKey(file), text === undefined ? "" : encrypt(text, key)];
  });
  const create = post("api/v1", NAMESPACE, "secrets", {
    metadata: { name: SECRET, ownerReferences: [owner.value] },
    data: Object.fromEntries(data),
  });
  const update: HttpRequestSpec = { ...create, method: "PUT", path: `${create.path}/${SECRET}` };
  const access = grantRead("secrets", SECRET, NAMESPACE, `kubeadm:${SECRET}`, BOOTSTRAPPERS);
  for (const request of [create, update, ...access]) {
    const error = yield* retryUntilOk(io, () => send(client, request, API_CALL), MINUTE);
    if (error !== undefined) return error;
  }
  return undefined;
}

/** The `download-certs` phase. Writes no file unless all of them decrypt. */
export function* downloadCerts(io: ShellIo, client: RestClient, key: string): Task<string | undefined> {
  logPhase(io, "download-certs", `Downloading the certificates in ${LOCATION}`);
  const secret = yield* client.get(secrets, NAMESPACE, SECRET, API_CALL);
  if (!secret.ok) {
    const expired =
      `Secret "${SECRET}" was not found in the "${NAMESPACE}" Namespace. This Secret might have expired. ` +
      "Please, run `kubeadm init phase upload-certs --upload-certs` on a control plane to generate a new one";
    return `error downloading the secret: ${secret.error.code === 404 ? expired : secret.error.message}`;
  }
  const files = new Map<string, string>();
  for (const [file] of SHARED_FILES) {
    const data = secret.value.data?.[dataKey(file)];
    if (data === undefined)
      return `the Secret does not include the required certificate or key - name: ${file}, path: ${PKI}/${file}`;
    if (data === "") continue;
    const text = decrypt(data, key);
    if (text === undefined)
      return "error decoding secret data with provided key: cipher: message authentication failed";
    files.set(`${PKI}/${file}`, text);
  }
  logPhase(io, "download-certs", `Saving the certificates to the folder: "${PKI}"`);
  for (const [path, text] of files) io.files.write(path, text);
  return undefined;
}
