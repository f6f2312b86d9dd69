/** nginx settings parsed from an Ingress's annotations. */

export interface Rules {
  /** Whether paths are regular expressions. */
  readonly regex: boolean;
  /** The rewrite target. `$1` refers to the first capture group. */
  readonly rewrite: string | undefined;
  /** When to redirect to HTTPS: `always`, `never`, or `tls` if the host has a certificate. */
  readonly toHttps: "tls" | "always" | "never";
  readonly redirect: { readonly to: string; readonly status: number } | undefined;
  /** The redirect target for `/`. */
  readonly appRoot: string | undefined;
  readonly upstreamHost: string | undefined;
  /** The Secret name and realm for basic authentication. */
  readonly auth: { readonly secret: string; readonly realm: string } | undefined;
  /** URL of an external authorization service. */
  readonly authUrl: string | undefined;
  /** Source CIDRs. An empty allowlist allows all clients. */
  readonly allowed: readonly string[];
  readonly denied: readonly string[];
  /** Requests per second per client address, or 0 for no limit. */
  readonly rate: number;
  readonly burst: number;
  /** In bytes, or 0 for no limit. */
  readonly largestBody: number;
  /** The session affinity cookie. */
  readonly sticky: { readonly name: string; readonly age: number } | undefined;
  /** CORS response headers. */
  readonly cors: Readonly<Record<string, string>> | undefined;
  readonly backendScheme: "http" | "https";
  /** In seconds. */
  readonly readTimeout: number;
  /** Settings that select requests for a canary. */
  readonly weight: number;
  readonly weightTotal: number;
  readonly header: string | undefined;
  readonly headerValue: string | undefined;
  readonly cookie: string | undefined;
}

const PREFIX = "nginx.ingress.kubernetes.io/";

const UNITS: Readonly<Record<string, number>> = { k: 1024, m: 1_048_576, g: 1_073_741_824 };
const CORS: Readonly<Record<string, string>> = {
  "allow-origin": "*",
  "allow-credentials": "true",
  "allow-methods": "GET, PUT, POST, DELETE, PATCH, OPTIONS",
  "allow-headers":
    "DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization",
  "max-age": "1728000",
};

/** Whether a path is treated as a regular expression. */
export const isPattern = ({ regex, rewrite }: Rules, path: string): boolean =>
  regex || (rewrite !== undefined && rewrite !== path);

export function rulesOf(annotations: Readonly<Record<string, string>>): Rules {
  const text = (name: string): string | undefined => annotations[PREFIX + name] || undefined;
  const number = (name: string, usual: number): number => {
    const value = text(name);
    return value !== undefined && /^\d+$/.test(value) ? Number(value) : usual;
  };
  const permanent = text("permanent-redirect");
  const temporal = text("temporal-redirect");
  const list = (...names: string[]): string[] => names.flatMap((name) => text(name)?.split(/\s*,\s*/) ?? []);
  const [, size = "1", unit = "m"] =
    /^(\d+)([kmg]?)$/.exec(text("proxy-body-size")?.toLowerCase() ?? "") ?? [];
  const cors = Object.entries(CORS).map(([name, usual]) => [
    `access-control-${name}`,
    text(`cors-${name}`) ?? usual,
  ]);
  return {
    auth:
      text("auth-type") === "basic"
        ? { secret: text("auth-secret") ?? "", realm: text("auth-realm") ?? "" }
        : undefined,
    authUrl: text("auth-url"),
    allowed: list("whitelist-source-range", "allowlist-source-range"),
    denied: list("denylist-source-range"),
    rate: number("limit-rps", 0) || number("limit-rpm", 0) / 60,
    burst: (number("limit-rps", 0) || number("limit-rpm", 0)) * number("limit-burst-multiplier", 5),
    largestBody: Number(size) * (UNITS[unit] ?? 1),
    sticky:
      text("affinity") === "cookie"
        ? { name: text("session-cookie-name") ?? "INGRESSCOOKIE", age: number("session-cookie-max-age", 0) }
        : undefined,
    cors: text("enable-cors") === "true" ? Object.fromEntries(cors) : undefined,
    backendScheme: /^(?:HTTPS|GRPCS)$/i.test(text("backend-protocol") ?? "") ? "https" : "http",
    readTimeout: number("proxy-read-timeout", 60),
    regex: text("use-regex") === "true",
    rewrite: text("rewrite-target"),
    toHttps:
      text("force-ssl-redirect") === "true" ? "always" : text("ssl-redirect") === "false" ? "never" : "tls",
    redirect:
      temporal === undefined
        ? permanent === undefined
          ? undefined
          : { to: permanent, status: number("permanent-redirect-code", 301) }
        : { to: temporal, status: number("temporal-redirect-code", 302) },
    appRoot: text("app-root"),
    upstreamHost: text("upstream-vhost"),
    weight: number("canary-weight", 0),
    weightTotal: Math.max(1, number("canary-weight-total", 100)),
    header: text("canary-by-header")?.toLowerCase(),
    headerValue: text("canary-by-header-value"),
    cookie: text("canary-by-cookie"),
  };
}
