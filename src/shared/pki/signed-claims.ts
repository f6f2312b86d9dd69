/**
 * JWT-like ServiceAccount tokens, signed with a key that the control plane shares.
 *
 * The signature is a keyed hash. It rejects invented tokens, but is not secure against an attacker.
 */
import { FNV_PRIME, FNV_START, hex8 } from "../encoding/hash";
import { decodeBase64Url, encodeBase64Url } from "../encoding/base64";

const HEADER = encodeBase64Url('{"alg":"HS256","kid":"cluster"}');
/** The header of a token for a client whose clock is offset from the cluster's, in seconds. */
const AHEAD = /^\{"alg":"HS256","kid":"cluster","ahead":(-?\d+)\}$/;

/** Derives the cluster's signing key from its seed. */
export const clusterKey = (seed: number): string => `cluster-${seed}`;

export interface TokenKeys {
  /** `--service-account-signing-key-file` */
  readonly signing: string;
  /** `--service-account-key-file` */
  readonly verifying: readonly string[];
}

/** Whether a token has the header that `signClaims` writes. Does not verify the signature. */
export const isSignedToken = (token: string): boolean => asIssued(token).startsWith(`${HEADER}.`);

export function signClaims(key: string, claims: object): string {
  const body = `${HEADER}.${encodeBase64Url(JSON.stringify(claims))}`;
  return `${body}.${signature(key, body)}`;
}

/** Shifts a token's timestamps by `ahead` seconds, without affecting its validity in the cluster. */
export function tokenFor(ahead: number, token: string): string {
  const [header, claims = "", mark = ""] = token.split(".");
  if (header !== HEADER) return token;
  const shiftedHeader = encodeBase64Url(`{"alg":"HS256","kid":"cluster","ahead":${ahead}}`);
  return `${shiftedHeader}.${movedClaims(claims, ahead)}.${mark}`;
}

function asIssued(token: string): string {
  const [header = "", claims = "", mark = ""] = token.split(".");
  const ahead = AHEAD.exec(decodeBase64Url(header) ?? "")?.[1];
  return ahead === undefined ? token : `${HEADER}.${movedClaims(claims, -Number(ahead))}.${mark}`;
}

function movedClaims(claims: string, seconds: number): string {
  const later = (_: string, name: string, time: string): string => `"${name}":${Number(time) + seconds}`;
  return encodeBase64Url((decodeBase64Url(claims) ?? "").replace(/"(exp|iat|nbf)":(\d+)/g, later));
}

/** A token's claims; undefined if it was not signed with the key. */
export function readClaims(key: string, presented: string): unknown {
  const token = asIssued(presented);
  const dot = token.lastIndexOf(".");
  const body = token.slice(0, dot);
  if (dot < 0 || !body.startsWith(`${HEADER}.`) || token.slice(dot + 1) !== signature(key, body))
    return undefined;
  const text = decodeBase64Url(body.slice(HEADER.length + 1));
  return text === undefined ? undefined : JSON.parse(text);
}

function signature(key: string, body: string): string {
  let made = "";
  for (let round = 0; round < 4; round++) {
    let h = FNV_START ^ Math.imul(round + 1, 0x9e3779b9);
    const text = `${key}${round}${body}${key}`;
    for (let i = 0; i < text.length; i++) {
      h = Math.imul(h ^ text.charCodeAt(i), FNV_PRIME);
      h ^= h >>> 15;
    }
    made += hex8(h);
  }
  return encodeBase64Url(made);
}
