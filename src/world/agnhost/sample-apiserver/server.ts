/** kubernetes/sample-apiserver: an extension API server that delegates authorization to the cluster. */
import {
  badRequest,
  configMaps,
  forbidden,
  httpOnly,
  internalError,
  isStatus,
  klogLine,
  pathNotFound,
  requestInfoOf,
  SelectorError,
  SELF_SIGNED,
  subjectAccessReviews,
  type ApiRequest,
} from "../../kit/api";
import { keyPairAt } from "../../kit/certificates";
import type { RestClient } from "../../kit/client";
import { behaviorWith } from "../../kit/entry";
import type { Exchange, Task } from "../../kit/kernel";
import { podClient, TOKEN } from "../../kit/pod-client";
import { behave, type Call } from "../../kit/runtime";
import { at, readJson, textsIn } from "../../kit/shared";
import { GROUP, RESOURCES, Store, VERSION } from "./store";

const AUTHENTICATION = "extension-apiserver-authentication";

/** @param proxies the trusted front proxies; if there are none, any client with a certificate is trusted */
function* handleRequest(
  client: RestClient,
  store: Store,
  proxies: readonly string[],
  exchange: Exchange,
): Task<unknown> {
  // Only API requests reach this handler.
  const request = exchange.request as ApiRequest;
  if (/^\/(?:healthz|livez|readyz)$/.test(request.path)) return "ok";
  const [peer] = textsIn([at(exchange.connection.identity, "commonName")]);
  const said = peer !== undefined && (proxies.length === 0 || proxies.includes(peer)) ? request.headers : {};
  const { "x-remote-user": user = "system:anonymous", "x-remote-group": list = "system:unauthenticated" } =
    said;
  const groups = list.split(", ");
  const info = requestInfoOf(request.method, request.path, request.query);
  const { verb, path, group, resource, namespace, name } = info;
  if (!groups.includes("system:masters")) {
    const what = info.isResource
      ? { resourceAttributes: { verb, group, resource, namespace, name } }
      : { nonResourceAttributes: { verb, path } };
    const { apiVersion, kind } = subjectAccessReviews;
    const review = { apiVersion, kind, metadata: {}, spec: { user, groups, ...what } };
    const judged = yield* client.create(subjectAccessReviews, undefined, review);
    if (!judged.ok) return internalError(judged.error.message ?? "");
    const target = info.isResource ? `resource "${resource}" in API group "${group}"` : `path "${path}"`;
    if (judged.value.status?.allowed !== true)
      return forbidden(info, name, `User "${user}" cannot ${verb} ${target}`);
  }
  if (path.replace(/\/$/, "") === `/apis/${GROUP}/${VERSION}`) return RESOURCES;
  try {
    return group === GROUP && info.version === VERSION ? store.handle(info, request) : pathNotFound();
  } catch (e) {
    if (e instanceof SelectorError) return badRequest(e.message);
    throw e;
  }
}

export function* sampleApiServer(call: Call, flag: (name: string) => string | undefined): Task<number> {
  const { process, files } = call;
  const fail = (why: string): number => {
    call.err(
      `${klogLine(process.wallTime, "E", "run.go:74", `"command failed" err=${JSON.stringify(why)}`)}\n`,
    );
    return 1;
  };
  if (flag("etcd-servers") === undefined) return fail("--etcd-servers must be specified");
  const file = flag("tls-cert-file");
  const pair = file === undefined ? SELF_SIGNED : keyPairAt(files, file, flag("tls-private-key-file") ?? "");
  if (typeof pair === "string") return fail(pair);
  const client = podClient(call, "sample-apiserver");
  if (client === undefined)
    return fail(
      `failed to get delegated authentication kubeconfig: open ${TOKEN}: no such file or directory`,
    );
  const trust = yield* client.get(configMaps, "kube-system", AUTHENTICATION);
  if (!trust.ok)
    return fail(`unable to load configmap based request-header-client-ca-file: ${trust.error.message}`);
  const proxies = textsIn(readJson(trust.value.data?.["requestheader-allowed-names"] ?? ""));
  const store = new Store(process);
  function* serve(exchange: Exchange, asker: RestClient): Task {
    const body = yield* handleRequest(asker, store, proxies, exchange);
    const status = isStatus(body) ? body.code : at(exchange.request, "method") === "POST" ? 201 : 200;
    exchange.respond({ status, headers: { "content-type": "application/json" }, body });
  }
  const port = Number(flag("secure-port") ?? 443);
  process.listen(
    port,
    httpOnly((exchange) => void process.spawn("request", serve(exchange, client))),
    pair,
  );
  call.err(
    `${klogLine(process.wallTime, "I", "secure_serving.go:213", `Serving securely on [::]:${port}`)}\n`,
  );
  return yield* behave(behaviorWith({}), call);
}
