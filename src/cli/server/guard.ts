import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import { err, ok, type Result } from "../../shared/result";
import { forbidden, methodNotSupported, unauthorized } from "../../kubernetes/api/requests/status";
import type { Status } from "../../kubernetes/api/types";

const NOTHING = { group: "", resource: "" } as const;
const METHODS: ReadonlySet<string> = new Set(["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"]);

/** Generates a random URL-safe secret. */
export const secret = (): string => randomBytes(24).toString("base64url");

/** Compares strings without leaking through timing how much of them matches. */
export function constantTimeEqual(a: string, b: string): boolean {
  const digest = (text: string): Buffer => createHash("sha256").update(text).digest();
  return timingSafeEqual(digest(a), digest(b));
}

/** Prefix of paths that carry the token. */
export const TOKEN_PATH = "/token/";

/** The base address for clients that send no Authorization header over plain HTTP: kubectl is one. */
export function addressWithToken(url: string, token: string): string {
  return url + TOKEN_PATH + token;
}

/** Valid Host header values for a loopback server. */
export function ownHosts(port: number): ReadonlySet<string> {
  return new Set([`127.0.0.1:${port}`, `localhost:${port}`]);
}

/** Admits only local tools that hold the token. Web pages are rejected under any host name. */
export class Guard {
  readonly #token: string;
  readonly #hosts: ReadonlySet<string>;

  constructor(token: string, port: number) {
    this.#token = token;
    this.#hosts = ownHosts(port);
  }

  /**
   * Checks a request, whose token may be in the Authorization header or a path prefix.
   *
   * @returns the path without the token, or the rejection
   */
  admit(method: string, url: string, headers: Headers): Result<string, Status> {
    // A DNS rebinding attack carries the attacker's name in the Host header.
    if (!this.#hosts.has((headers.get("host") ?? "").toLowerCase())) {
      return err(forbidden(NOTHING, "", "the Host header does not match this server"));
    }
    if (headers.has("origin") || (headers.get("sec-fetch-site") ?? "none") !== "none") {
      return err(forbidden(NOTHING, "", "requests from web pages are not allowed"));
    }
    const inPath = /^\/token\/([\w-]+)(?=\/|\?|$)/.exec(url);
    const presented = inPath?.[1] ?? /^Bearer +(\S+)$/i.exec(headers.get("authorization") ?? "")?.[1];
    if (presented === undefined || !constantTimeEqual(presented, this.#token)) return err(unauthorized());
    if (!METHODS.has(method)) return err(methodNotSupported(NOTHING, method.toLowerCase()));
    const path = inPath === null ? url : url.slice(inPath[0].length);
    return ok(path.startsWith("/") ? path : `/${path}`);
  }
}
