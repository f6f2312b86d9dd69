/**
 * Populates manually created `kubernetes.io/service-account-token` Secrets, and deletes those whose account is gone
 * (`pkg/controller/serviceaccount/tokens_controller.go`). These tokens never expire.
 */
import { encodeBase64 } from "../../../shared/encoding/base64";
import { secrets } from "../../api/kinds/secret";
import { serviceAccounts } from "../../api/kinds/service-account";
import { joinKey } from "../../api/objects/meta";
import { clusterKey, signClaims } from "../../../shared/pki/signed-claims";
import type { Secret, ServiceAccount } from "../../api/types";
import { isNotFound } from "../../client/transport-error";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "serviceaccount-token-controller";
const TYPE = "kubernetes.io/service-account-token";
const ACCOUNT_NAME = "kubernetes.io/service-account.name";
const ACCOUNT_UID = "kubernetes.io/service-account.uid";
const WORKERS = 5;
const BY_ACCOUNT = "serviceAccount";

export function serviceAccountTokenController(context: ControllerContext): Controller {
  const client = context.client(NAME);
  const signingKey = context.tokenKey ?? clusterKey(context.process.kernel.seed);
  const all = context.informers.informer(secrets);
  const accounts = context.informers.informer(serviceAccounts);
  all.index(BY_ACCOUNT, (secret) => {
    const name = accountName(secret);
    return name === undefined ? undefined : joinKey(secret.metadata.namespace, name);
  });
  const engine = new Engine(context.process, { name: NAME, workers: WORKERS, sync });
  const wake = (secret: Secret): void => {
    if (secret.type === TYPE) engine.enqueue(secret);
  };
  const wakeSecretsOf = (account: ServiceAccount): void => {
    const { namespace, name } = account.metadata;
    for (const secret of all.byIndex(BY_ACCOUNT, joinKey(namespace, name))) engine.enqueue(secret);
  };
  all.addHandler({ onAdd: wake, onUpdate: (_old, secret) => wake(secret) });
  accounts.addHandler({ onAdd: wakeSecretsOf, onDelete: wakeSecretsOf });

  function* sync(key: string): Task<SyncError> {
    const secret = all.get(key);
    const name = secret === undefined ? undefined : accountName(secret);
    if (secret === undefined || name === undefined) return undefined;
    const { namespace } = secret.metadata;
    const account = accounts.get(joinKey(namespace, name));
    const uid = secret.metadata.annotations?.[ACCOUNT_UID];
    if (account === undefined || (uid !== undefined && uid !== account.metadata.uid)) {
      return yield* discard(key, secret, name);
    }
    const data = secret.data ?? {};
    const caData = encodeBase64(context.rootCa);
    const space = encodeBase64(namespace);
    if (uid !== undefined && data["token"] && data["ca.crt"] === caData && data["namespace"] === space) {
      return undefined;
    }
    engine.decide(key, ["token", name], "none", "write it");
    const token = data["token"] ?? encodeBase64(signClaims(signingKey, claimsOf(secret, account)));
    const next: Secret = {
      ...secret,
      metadata: {
        ...secret.metadata,
        annotations: { ...secret.metadata.annotations, [ACCOUNT_UID]: account.metadata.uid },
      },
      data: { ...data, token, "ca.crt": caData, namespace: space },
    };
    const written = yield* client.update(secrets, next);
    return written.ok || isNotFound(written.error) ? undefined : written.error;
  }

  function* discard(key: string, secret: Secret, name: string): Task<SyncError> {
    const { namespace, uid } = secret.metadata;
    // The cache may be stale, so confirm with the server before deleting.
    const live = yield* client.get(serviceAccounts, namespace, name);
    const expected = secret.metadata.annotations?.[ACCOUNT_UID];
    if (live.ok && (expected === undefined || expected === live.value.metadata.uid)) return undefined;
    if (!live.ok && !isNotFound(live.error)) return live.error;
    engine.decide(key, ["data", `ServiceAccount ${name}`], "none", "delete the secret");
    const gone = yield* client.delete(secrets, namespace, secret.metadata.name, { preconditions: { uid } });
    return gone.ok || isNotFound(gone.error) ? undefined : gone.error;
  }

  return { engine, start: () => engine.start([all.synced, accounts.synced]) };
}

function accountName(secret: Secret): string | undefined {
  return secret.type === TYPE ? secret.metadata.annotations?.[ACCOUNT_NAME] : undefined;
}

/** Builds the claims of a legacy, non-expiring token (`pkg/serviceaccount/legacy.go`). */
function claimsOf(secret: Secret, { metadata }: ServiceAccount): object {
  const { namespace, name, uid } = metadata;
  return {
    iss: "kubernetes/serviceaccount",
    "kubernetes.io/serviceaccount/namespace": namespace,
    "kubernetes.io/serviceaccount/secret.name": secret.metadata.name,
    "kubernetes.io/serviceaccount/service-account.name": name,
    "kubernetes.io/serviceaccount/service-account.uid": uid,
    sub: `system:serviceaccount:${namespace}:${name}`,
  };
}
