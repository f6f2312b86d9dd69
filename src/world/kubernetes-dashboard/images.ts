/**
 * The Kubernetes Dashboard, with simplified script-free pages. Calls the API with the user's token, or its own if
 * login is not required, so RBAC determines what it shows.
 */
import { deferredResponse } from "../kit/responses";
import { selfSigned } from "../kit/certificates";
import { behaviorWith, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { button, form, postedFields } from "../kit/forms";
import { SECOND, type Task } from "../kit/kernel";
import { TOKEN } from "../kit/pod-client";
import {
  behave,
  MIB,
  namesOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { escapeMarkup, readJson, textIn } from "../kit/shared";
import { fetchUrl } from "../kit/shell";
import { change } from "./changes";
import { addressOf, notice, page, type Api } from "./markup";
import { view } from "./views";

const COOKIE = "jweToken";
/** The cookie value for users who skipped the login. */
const SKIPPED = "skipped";

const hasFlag = ({ words }: Call, name: string): boolean =>
  words.includes(`--${name}`) || words.includes(`--${name}=true`);

const isSecure = (call: Call): boolean => hasFlag(call, "auto-generate-certificates");

function apiOf(call: Call, token: string): Api {
  const host = call.variables.get("KUBERNETES_SERVICE_HOST") ?? "kubernetes.default.svc";
  return function* (method, path, { body, type = "application/json", accept = "application/json" } = {}) {
    const headers = { authorization: `Bearer ${token}`, accept, "content-type": type };
    const url = { scheme: "https", host, port: 443, path } as const;
    const request = { url, method, headers, ...(body !== undefined && { body: JSON.stringify(body) }) };
    const options = { names: namesOf(call), timeout: 10 * SECOND, trust: "anybody" };
    const outcome = yield* fetchUrl(call.process, request, options);
    if (!outcome.ok)
      return { status: 0, text: "", problem: `The API server does not answer: ${outcome.failure}` };
    const { status, body: text } = outcome;
    return { status, text, ...(status >= 400 && { problem: textIn(readJson(text), "message") || text }) };
  };
}

function loginPage(call: Call, problem?: string): ProgramResponse {
  const token = '<label>Enter token <input name="token" type="password" required></label> ';
  return page(
    "",
    `<h2>Token</h2>${notice(problem)}<p>${escapeMarkup("kubectl -n NAMESPACE create token SERVICE_ACCOUNT")}</p>` +
      form("?", token + button("do", "login", "Sign in")) +
      (hasFlag(call, "enable-skip-login") ? form("?", button("do", "skip", "Skip")) : ""),
  );
}

const withCookie = (value: string): ProgramResponse => ({
  status: 303,
  headers: { location: "?", "set-cookie": `${COOKIE}=${value}; HttpOnly` },
  body: "",
});

/** Returns undefined if the user must sign in. */
function tokenOf({ headers }: ProgramRequest, call: Call): string | undefined {
  const given =
    /^Bearer (.+)/.exec(headers["authorization"] ?? "")?.[1] ??
    new RegExp(`(?:^|; )${COOKIE}=([^;]+)`).exec(headers["cookie"] ?? "")?.[1];
  if (given !== undefined && given !== SKIPPED) return given;
  // Without TLS, login is disabled by default.
  const requiresLogin = isSecure(call) || hasFlag(call, "enable-insecure-login");
  const isOwn = !requiresLogin || (given === SKIPPED && hasFlag(call, "enable-skip-login"));
  return isOwn ? (call.files.read(TOKEN) ?? "") : undefined;
}

function* handleRequest(asked: ProgramRequest, call: Call): Task<ProgramResponse> {
  const fields = postedFields(asked);
  const given = (fields["token"] ?? "").replace(/[\s;]/g, "");
  if (fields["do"] === "skip") return withCookie(SKIPPED);
  if (fields["do"] === "logout") return withCookie("");
  if (fields["do"] === "login") {
    const { problem } = yield* apiOf(call, given)("GET", "/api");
    return problem === undefined && given !== ""
      ? withCookie(given)
      : loginPage(call, problem ?? "Unauthorized");
  }
  const token = tokenOf(asked, call);
  if (token === undefined) return loginPage(call);
  const api = apiOf(call, token);
  const problem = asked.method === "POST" ? yield* change(api, asked.query, fields) : undefined;
  if (asked.method !== "POST" || problem !== undefined) return yield* view(api, asked.query, problem);
  const { kind = "", namespace = "default" } = asked.query;
  return { status: 303, headers: { location: addressOf({ kind, namespace }) }, body: "" };
}

const dashboard: Executable = (call) => {
  const certificate = selfSigned([], ["localhost"], call.context.sandbox.podUid);
  const serving = {
    ports: [isSecure(call) ? 8443 : 9090],
    addresses: [flagOf(call.words, isSecure(call) ? "bind-address" : "insecure-bind-address")],
    latency: [1000, 4000],
    cpuPerRequest: 1000,
    certificate: () => (isSecure(call) ? certificate : undefined),
    // The real index page is static, so probes do not depend on the API server.
    handleRequest: (asked: ProgramRequest) =>
      asked.headers["user-agent"]?.startsWith("kube-probe") === true
        ? loginPage(call)
        : deferredResponse(() => handleRequest(asked, call)),
  } as const;
  return behave(behaviorWith({ serving, memoryBytes: 20 * MIB }), call);
};

export const IMAGES: readonly Entry[] = [
  {
    names: "kubernetesui/dashboard",
    callsApi: true,
    tags: "any",
    base: [],
    size: 72 * MIB,
    tools: "none",
    entrypoint: ["/dashboard"],
    programs: { dashboard },
  },
];
