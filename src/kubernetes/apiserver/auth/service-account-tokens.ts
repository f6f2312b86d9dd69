/**
 * ServiceAccount tokens (`pkg/serviceaccount/{jwt,claims}.go`). They are signed with a key that all API servers share,
 * and are valid only while the bound object exists.
 */
import { err, ok, type Result } from "../../../shared/result";
import { nodes } from "../../api/kinds/node";
import { pods } from "../../api/kinds/pod";
import { secrets } from "../../api/kinds/secret";
import { serviceAccounts } from "../../api/kinds/service-account";
import { TOKEN_SECONDS } from "../../api/objects/token-volume";
import { EPOCH_SECONDS, YEAR } from "../../../shared/pki/authorities";
import { isSignedToken, readClaims, signClaims } from "../../../shared/pki/signed-claims";
import type { ApiObject } from "../../api/types";
import { seededHash } from "../../../machine/kernel/seeded-hash";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import type { Caches } from "../cache/caches";
import { uuid } from "../identity";
import { serviceAccountUser, type User } from "./user";

export const ISSUER = "https://kubernetes.default.svc.cluster.local";

/** Allowed clock skew of the issuer, in seconds. */
const LEEWAY = 60;

export interface BoundPod {
  readonly name: string;
  readonly uid: string;
  readonly node?: string;
}

/** A bound object other than a pod. */
export interface BoundObject {
  readonly kind: "secret" | "node";
  readonly name: string;
  readonly uid: string;
}

export interface TokenSubject {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly pod?: BoundPod;
  readonly object?: BoundObject;
}

interface Claims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  /** The unique token ID. */
  readonly jti?: string;
  readonly "kubernetes.io": {
    readonly namespace: string;
    readonly serviceaccount: { readonly name: string; readonly uid: string };
    readonly pod?: { readonly name: string; readonly uid: string };
    readonly secret?: { readonly name: string; readonly uid: string };
    /** Only informational in a pod-bound token. */
    readonly node?: { readonly name: string; readonly uid?: string };
    readonly warnafter?: number;
  };
  readonly nbf?: number;
  readonly sub: string;
}

interface Verified {
  readonly claims: Claims;
  readonly user: User;
}

export class ServiceAccountTokens {
  readonly #key: string;
  readonly #verifyingKeys: readonly string[];
  readonly #caches: Caches;
  /** Cache of verified tokens and their users. */
  readonly #verified = new Map<string, Verified>();

  constructor(key: string, caches: Caches, verifyingKeys: readonly string[] = [key]) {
    this.#verifyingKeys = verifyingKeys;
    this.#key = key;
    this.#caches = caches;
  }

  /** Issues a token. Times are in virtual microseconds. */
  issue(subject: TokenSubject, audiences: readonly string[], now: Micros, expires: Micros): string {
    const { namespace, name, uid, pod, object } = subject;
    const nodeUid = this.#caches.find(nodes, "", pod?.node ?? "")?.metadata.uid;
    const bound = {
      namespace,
      serviceaccount: { name, uid },
      ...(pod === undefined ? {} : { pod: { name: pod.name, uid: pod.uid } }),
      ...(pod?.node === undefined ? {} : { node: { name: pod.node, ...(nodeUid && { uid: nodeUid }) } }),
      ...(object === undefined ? {} : { [object.kind]: { name: object.name, uid: object.uid } }),
    };
    const seconds = EPOCH_SECONDS + Math.floor(now / SECOND);
    const end = EPOCH_SECONDS + Math.floor(expires / SECOND);
    // The default pod token should be refreshed after an hour, but its expiration is extended to a year.
    const isExtended =
      pod !== undefined && end - seconds === TOKEN_SECONDS && audiences.every((one) => one === ISSUER);
    const claims: Claims = {
      aud: audiences,
      exp: isExtended ? seconds + YEAR : end,
      iat: seconds,
      iss: ISSUER,
      jti: uuid(seededHash(now, `${this.#key} ${JSON.stringify([audiences, expires, bound])}`)),
      "kubernetes.io": isExtended ? { ...bound, warnafter: end } : bound,
      nbf: seconds,
      sub: `system:serviceaccount:${namespace}:${name}`,
    };
    return signClaims(this.#key, claims);
  }

  /** Returns the token's user or a validation error; undefined if the token is not recognized. */
  authenticate(token: string, now: Micros): Result<User, string> | undefined {
    const verified = this.#verify(token);
    if (verified === undefined) return undefined;
    const { claims, user } = verified;
    const seconds = EPOCH_SECONDS + now / SECOND;
    if (seconds + LEEWAY < (claims.nbf ?? 0)) return err("service account token is not valid yet");
    if (claims.exp <= seconds) return err("service account token has expired");
    const { namespace, serviceaccount, pod, secret, node } = claims["kubernetes.io"];
    const account = this.#caches.find(serviceAccounts, namespace, serviceaccount.name);
    if (account === undefined) return err(`serviceaccounts "${serviceaccount.name}" not found`);
    if (account.metadata.uid !== serviceaccount.uid)
      return err(
        `service account UID (${account.metadata.uid}) does not match claim (${serviceaccount.uid})`,
      );
    const bound = secret ?? pod ?? node;
    if (bound === undefined) return ok(user);
    const def = secret ? secrets : pod ? pods : nodes;
    const uid = this.#caches.find<ApiObject>(def, def.namespaced ? namespace : "", bound.name)?.metadata.uid;
    if (uid === undefined) return err("service account token has been invalidated");
    if (uid === bound.uid) return ok(user);
    const kind = def.kind.toLowerCase();
    return err(`${kind} UID (${uid}) does not match service account ${kind} ref claim (${bound.uid})`);
  }

  /** Whether a token was signed with a key that this server does not trust. */
  hasUnknownKey(token: string): boolean {
    return isSignedToken(token) && this.#claimsOf(token) === undefined;
  }

  #claimsOf(token: string): unknown {
    return this.#verifyingKeys.map((key) => readClaims(key, token)).find((claims) => claims !== undefined);
  }

  #verify(token: string): Verified | undefined {
    const known = this.#verified.get(token);
    if (known !== undefined) return known;
    const claims = this.#claimsOf(token) as Claims | undefined;
    // The authenticator handles legacy tokens, which are valid while their Secret exists.
    if (claims?.["kubernetes.io"] === undefined) return undefined;
    const verified = { claims, user: userOf(claims) };
    if (this.#verified.size > 4096) this.#verified.clear();
    this.#verified.set(token, verified);
    return verified;
  }
}

function userOf({ jti, "kubernetes.io": about }: Claims): User {
  const { namespace, serviceaccount, pod, node } = about;
  const extra: Record<string, readonly string[]> = {};
  if (jti !== undefined) extra["authentication.kubernetes.io/credential-id"] = [`JTI=${jti}`];
  if (pod !== undefined) {
    extra["authentication.kubernetes.io/pod-name"] = [pod.name];
    extra["authentication.kubernetes.io/pod-uid"] = [pod.uid];
  }
  if (node !== undefined) extra["authentication.kubernetes.io/node-name"] = [node.name];
  if (node?.uid !== undefined) extra["authentication.kubernetes.io/node-uid"] = [node.uid];
  return serviceAccountUser(namespace, serviceaccount.name, serviceaccount.uid, extra);
}
