/** OAuth2 Proxy: exits on the two most common misconfigurations. Otherwise runs a stand-in that requires no login. */
import { utf8 } from "../kit/api";
import type { Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { isNotPublic } from "../kit/hosts";
import { SECOND, type Task } from "../kit/kernel";
import { slashed } from "../kit/log-formats";
import { MIB, namesOf, type Call } from "../kit/runtime";
import { fetchUrl, parseUrl } from "../kit/shell";
import { standIn, UNKNOWN } from "../kit/stand-in";

const KEY_BYTES = new Set([16, 24, 32]);

/** Reads a flag, falling back to its environment variable. */
const settingOf = ({ words, variables }: Call, name: string): string | undefined =>
  flagOf(words, name) ?? variables.get(`OAUTH2_PROXY_${name.toUpperCase().replaceAll("-", "_")}`);

/** The cookie secret must be a raw or base64url-encoded AES key. */
function secretProblem(secret: string): string | undefined {
  if (secret === "") return "missing setting: cookie-secret or cookie-secret-file";
  const { length } = utf8(secret);
  const coded = /^([\w-]*)=*$/.exec(secret.replaceAll(/[\r\n]/g, ""))?.[1] ?? "";
  const decoded = coded.length % 4 === 1 ? 0 : Math.floor((coded.length * 3) / 4);
  if (KEY_BYTES.has(length) || KEY_BYTES.has(decoded)) return undefined;
  return `cookie_secret must be 16, 24, or 32 bytes to create an AES cipher, but is ${length} bytes`;
}

/** Public issuers are assumed reachable. Any other issuer's name must resolve. */
function* issuerProblem(call: Call): Task<string | undefined> {
  const issuer = settingOf(call, "oidc-issuer-url") ?? "";
  const address = `${issuer.replace(/\/$/, "")}/.well-known/openid-configuration`;
  const url = parseUrl(address);
  const isSkipped = !/^(?:false|0)$/i.test(settingOf(call, "skip-oidc-discovery") ?? "false");
  if (isSkipped || url === undefined || !isNotPublic(url.host)) return undefined;
  const answer = yield* fetchUrl(call.process, { url }, { names: namesOf(call), timeout: 5 * SECOND });
  if (answer.ok || answer.failure !== "unknown-host") return undefined;
  return (
    "error initialising provider: could not create provider data: error building OIDC ProviderVerifier: " +
    "could not get verifier builder: error while discovery OIDC configuration: " +
    `failed to discover OIDC configuration: error performing request: Get "${address}": ` +
    `dial tcp: lookup ${url.host}: no such host`
  );
}

function* proxy(call: Call): Task<number> {
  // Configuration files are not parsed, so their settings cannot be validated.
  const hasFile = ["config", "alpha-config", "cookie-secret-file"].some(
    (one) => settingOf(call, one) !== undefined,
  );
  const isServer = call.context.isMain && /^(?:app|.*oauth2.proxy)$/.test(call.words[0] ?? "");
  if (!isServer || hasFile || call.words.some((word) => /^--?(?:h|help|version)$/.test(word)))
    return yield* standIn(call);
  const fail = (text: string): number => {
    call.err(`[${slashed(call.process.wallTime)}] [main.go:59] ${text}\n`);
    return 1;
  };
  const secret = secretProblem(settingOf(call, "cookie-secret") ?? "");
  if (secret !== undefined) return fail(`invalid configuration:\n  ${secret}`);
  const issuer = yield* issuerProblem(call);
  if (issuer !== undefined) return fail(`ERROR: Failed to initialise OAuth2 Proxy: ${issuer}`);
  return yield* standIn(call);
}

export const IMAGES: readonly Entry[] = [
  {
    ...UNKNOWN,
    names: "quay.io/oauth2-proxy/oauth2-proxy",
    tags: "*",
    base: [],
    size: 15 * MIB,
    anything: proxy,
  },
];
