/**
 * Authenticates a request: client certificate, then bearer token, else anonymous (apiserver
 * `pkg/authentication/request/*`, `pkg/kubeapiserver/authenticator/config.go`).
 */
import { BOOTSTRAP_TOKEN } from "../../../shared/pki/bootstrap-token";
import { validityError } from "../../../shared/pki/validity";
import type { ClientCertificate } from "../../../shared/http/http";
import { compareText } from "../../../shared/text/compare";
import { parseTime } from "../../../shared/time/time";
import { isDeleting } from "../../api/objects/meta";
import { isBootstrapToken, secrets, textIn } from "../../api/kinds/secret";
import type { Secret } from "../../api/types";
import { KUBERNETES } from "../../../shared/pki/authorities";
import type { Micros } from "../../../machine/kernel/time";
import type { Caches } from "../cache/caches";
import { decodeBase64Url } from "../../../shared/encoding/base64";
import type { ServiceAccountTokens } from "./service-account-tokens";
import { ANONYMOUS, AUTHENTICATED, makeUser, serviceAccountUser, type User } from "./user";
import { serviceAccounts } from "../../api/kinds/service-account";

/** A static bearer token and its user. */
export interface StaticToken {
  readonly token: string;
  readonly user: string;
  readonly groups: readonly string[];
}

const BEARER = "bearer ";

export class Authenticator {
  readonly #caches: Caches;
  readonly #tokens: ServiceAccountTokens;
  readonly #static = new Map<string, User>();
  readonly #certificates = new WeakMap<ClientCertificate, User>();
  /** Index of ServiceAccount token Secrets by token, kept in sync with the cache. */
  readonly #secretTokens = new Map<string, Secret>();

  /** The anonymous user; undefined with `--anonymous-auth=false`. */
  readonly #nobody: User | undefined;

  constructor(
    caches: Caches,
    tokens: ServiceAccountTokens,
    operators: readonly StaticToken[],
    knownOnly = false,
  ) {
    this.#nobody = knownOnly ? undefined : ANONYMOUS;
    this.#caches = caches;
    this.#tokens = tokens;
    for (const { token, user, groups } of operators) {
      this.#static.set(token, makeUser(user, [...groups, AUTHENTICATED]));
    }
    caches.of(secrets).listeners.push(({ type, object, prev }) => {
      if (prev !== undefined) this.#forgetSecret(prev as Secret);
      if (type !== "DELETED") this.#learnSecret(object as Secret);
    });
  }

  /** Returns the request's user, or undefined if the credentials are invalid (401). */
  authenticate(identity: unknown, authorization: string | undefined, now: Micros): User | undefined {
    const certificate = identity as ClientCertificate | undefined;
    const isGood = certificate !== undefined && isValid(certificate, now);
    if (isGood) return this.#ofCertificate(certificate);
    if (authorization === undefined) return certificate === undefined ? this.#nobody : undefined;
    if (!authorization.slice(0, BEARER.length).toLowerCase().startsWith(BEARER)) return this.#nobody;
    return this.ofToken(authorization.slice(BEARER.length).trim(), now);
  }

  /** Returns the credential type that identifies the client. A valid certificate takes precedence over a token. */
  proofOf(
    identity: unknown,
    authorization: string | undefined,
    now: Micros,
  ): "certificate" | "token" | "nothing" {
    if (identity === undefined) return authorization === undefined ? "nothing" : "token";
    return authorization === undefined || this.authenticate(identity, undefined, now)
      ? "certificate"
      : "token";
  }

  /** Authenticates a bearer token; undefined if invalid. */
  ofToken(token: string, now: Micros): User | undefined {
    const operator = this.#static.get(token);
    if (operator !== undefined) return operator;
    const bound = this.#tokens.authenticate(token, now);
    return bound?.ok ? bound.value : (this.#ofSecret(token) ?? this.#ofNewcomer(token, now));
  }

  /** The log message for a rejected token, or for a certificate outside its validity period. */
  refusalOf(identity: unknown, authorization: string | undefined, now: Micros): string | undefined {
    return authorization === undefined
      ? validityError(identity ?? {}, now)
      : this.tokenError(authorization.slice(BEARER.length).trim(), now);
  }

  /** The TokenReview error for an invalid token. */
  tokenError(token: string, now: Micros): string {
    if (this.#tokens.hasUnknownKey(token)) return "[invalid bearer token, invalid signature, no keys found]";
    const bound = this.#tokens.authenticate(token, now);
    return bound?.ok === false ? `[invalid bearer token, ${bound.error}]` : "invalid bearer token";
  }

  /** Authenticates a bootstrap token (`plugin/pkg/auth/authenticator/token/bootstrap`). */
  #ofNewcomer(token: string, now: Micros): User | undefined {
    const [, id, proof] = BOOTSTRAP_TOKEN.exec(token) ?? [];
    if (id === undefined) return undefined;
    const secret = this.#caches.find(secrets, "kube-system", `bootstrap-token-${id}`);
    if (secret === undefined || !isBootstrapToken(secret) || isDeleting(secret)) return undefined;
    if (
      textIn(secret, "token-secret") !== proof ||
      textIn(secret, "usage-bootstrap-authentication") !== "true"
    )
      return undefined;
    const end = textIn(secret, "expiration");
    if (end !== "" && parseTime(end) <= now) return undefined;
    const groups = [
      "system:bootstrappers",
      ...textIn(secret, "auth-extra-groups").split(",").filter(Boolean),
    ];
    return makeUser(`system:bootstrap:${id}`, [...groups.sort(compareText), AUTHENTICATED]);
  }

  #ofCertificate(certificate: ClientCertificate): User {
    const known = this.#certificates.get(certificate);
    if (known !== undefined) return known;
    const user = makeUser(certificate.commonName, [...certificate.organizations, AUTHENTICATED]);
    this.#certificates.set(certificate, user);
    return user;
  }

  #ofSecret(token: string): User | undefined {
    const secret = this.#secretTokens.get(token);
    if (secret === undefined || secret.metadata.deletionTimestamp !== undefined) return undefined;
    if (this.#tokens.hasUnknownKey(token)) return undefined;
    const annotations = secret.metadata.annotations ?? {};
    const name = annotations["kubernetes.io/service-account.name"] ?? "";
    const uid = annotations["kubernetes.io/service-account.uid"];
    const account = this.#caches.find(serviceAccounts, secret.metadata.namespace, name);
    if (account === undefined || account.metadata.uid !== uid) return undefined;
    return serviceAccountUser(secret.metadata.namespace, name, account.metadata.uid);
  }

  #learnSecret(secret: Secret): void {
    const token = tokenIn(secret);
    if (token !== undefined) this.#secretTokens.set(token, secret);
  }

  #forgetSecret(secret: Secret): void {
    const token = tokenIn(secret);
    if (token !== undefined) this.#secretTokens.delete(token);
  }
}

/** Whether the certificate is signed by the cluster CA and within its validity period. */
function isValid(certificate: ClientCertificate, now: Micros): boolean {
  const { authority = KUBERNETES.name } = certificate;
  return authority === KUBERNETES.name && validityError(certificate, now) === undefined;
}

/** Decodes the token in a ServiceAccount token Secret. */
function tokenIn(secret: Secret): string | undefined {
  if (secret.type !== "kubernetes.io/service-account-token") return undefined;
  const data = secret.data?.["token"];
  return data === undefined ? undefined : decodeBase64Url(data);
}
