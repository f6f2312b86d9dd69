/** Apps from the proxy, limits, policy and user chapters of "Learn Kubernetes in a Month of Lunches". */
import { html, json, plain } from "../kit/responses";
import { alpine, behaviorWith, type Entry } from "../kit/entry";
import { MS, SECOND, type Task } from "../kit/kernel";
import {
  behave,
  MIB,
  namesOf,
  takeMemory,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { fetchUrl, parseUrl } from "../kit/shell";
import { dotnet, page, serve } from "./applications";

/** Logs the pod's outgoing requests and maps one URL to another. */
const simpleProxy: Executable = (call) => {
  const set = (name: string): string | undefined => call.variables.get(`Proxy__${name}`);
  const port = Number(set("Port")) || 1080;
  const handleRequest = ({ method, headers, text }: ProgramRequest): ProgramResponse => {
    const wanted = `http://${headers.host ?? ""}${text}`;
    const target = wanted === set("Request__UriMap__Source") ? set("Request__UriMap__Target") : undefined;
    const isBlocked = target === undefined && set("Request__RejectUnknown") === "true";
    call.out(
      `${method} ${wanted}${isBlocked ? " [BLOCKED]" : target === undefined ? "" : ` -> ${target}`}\n`,
    );
    return isBlocked ? plain("") : { ...plain(""), passes: { url: target ?? wanted, headers: {} } };
  };
  const serving = { ports: [port], latency: [1 * MS, 2 * MS], cpuPerRequest: 500, handleRequest } as const;
  const logFormat = { start: () => [`** Logging proxy listening on port: ${port} **`] };
  return behave(behaviorWith({ memoryBytes: 30 * MIB, serving, logFormat }), call);
};

/** Runs `act` repeatedly until the container is stopped. */
function repeating(call: Call, pause: number, act: (count: number) => Task | undefined): Task<number> {
  call.process.spawn(
    "work",
    (function* work(): Task {
      for (let count = 1; ; count++) {
        yield 1 * MS;
        yield* act(count) ?? [];
        yield pause;
      }
    })(),
  );
  return behave(behaviorWith({ memoryBytes: MIB }), call);
}

/** Allocates more memory every few seconds. */
const allocator: Executable = (call) => {
  const set = (name: string, usual: number): number => Number(call.variables.get(`KIAMOL_${name}`)) || usual;
  return repeating(call, Math.max(1, set("INTERVAL", 5)) * SECOND, (count) => {
    const taken = count * set("ALLOCATION", 10);
    takeMemory(call.process, call.context, taken * MIB);
    if (call.process.alive) call.out(`Allocated ~${taken}MiB\n`);
    return undefined;
  });
};

const webPing: Executable = (call) => {
  const { process, variables } = call;
  const [target = "", method = "", interval] = ["TARGET", "METHOD", "INTERVAL"].map((name) =>
    variables.get(name),
  );
  call.out(`** web-ping ** Pinging: ${target}; method: ${method}; ${interval}ms intervals\n`);
  const url = parseUrl(`https://${target}/`);
  const names = namesOf(call);
  return repeating(call, Math.max(100, Number(interval) || 0) * MS, function* ping(count) {
    const from = process.now;
    call.out(`Making request number: ${count}\n`);
    const outcome = url && (yield* fetchUrl(process, { url, method }, { names, timeout: 10 * SECOND }));
    const took = Math.round((process.now - from) / MS);
    if (outcome?.ok === true) call.out(`Got response status: ${outcome.status}; duration: ${took}ms\n`);
    else call.err(`Error: ${target}: ${outcome?.failure ?? "no address"}\n`);
  });
};

const PICTURE = {
  url: "https://apod.nasa.gov/apod/image/m31.jpg",
  caption: "The Andromeda Galaxy",
  copyright: null,
};

/** The picture-of-the-day page, which calls an image API and an access log service. */
const gallery: Executable = (call) => {
  const dependencies = [call.variables.get("IMAGE_API_URL") ?? "http://apod-api/image"];
  const url = call.variables.get("ACCESS_API_URL") ?? "http://apod-log/access-log";
  const shown = html(page(`<h1>${PICTURE.caption}</h1>`, `<img src="${PICTURE.url}">`));
  const passes = { url, method: "POST", headers: {}, read: () => shown };
  return serve(call, () => ({ ...shown, dependencies, passes }), []);
};

const accessLog: Executable = (call) => {
  let logs = 0;
  const answer = ({ path, ip }: ProgramRequest): ProgramResponse => {
    if (path === "/stats") return json({ logs });
    if (path === "/metrics") return plain(`# TYPE access_log_total counter\naccess_log_total ${logs}\n`);
    if (path !== "/access-log") return plain("", 404);
    logs++;
    call.out(`Access log, client IP: ${ip}\n`);
    return json("Created", 201);
  };
  return serve(call, answer, ["restify listening at http://[::]:80"]);
};

const pictures: Executable = (call) =>
  serve(call, ({ path }) => (path === "/image" ? json(PICTURE) : plain("", 404)), ["Started Application"]);

const small = (name: string, main: Executable, env: Entry["env"] = {}): Entry => ({
  names: `kiamol/${name}`,
  tags: "*",
  base: [alpine],
  size: 10 * MIB,
  tools: "alpine",
  env,
  cmd: ["/app/server"],
  programs: { server: main },
});

const RULE = "echo ----------------";
const WAIT = "while true; do sleep 1000; done";

/** An image that runs a script using openssl and kubectl. */
const scripted = (name: string, env: Entry["env"], lines: readonly string[]): Entry => ({
  names: `kiamol/${name}`,
  tags: "*",
  base: [alpine],
  size: 20 * MIB,
  tools: "alpine",
  more: ["jq", "openssl", "kubectl"],
  ...(env && { env }),
  folder: "/certs",
  files: { "/start.sh": `#!/bin/sh\n${lines.join("\n")}\n`, "/certs/.keep": "" },
  scripts: ["/start.sh"],
  cmd: ["/start.sh"],
});

const SIGNING_REQUEST = JSON.stringify({
  apiVersion: "certificates.k8s.io/v1",
  kind: "CertificateSigningRequest",
  metadata: { name: "%s" },
  spec: { signerName: "kubernetes.io/kube-apiserver-client", request: "%s", usages: ["client auth"] },
});

const USER_CERTIFICATE = [
  'openssl req -new -newkey rsa:2048 -nodes -keyout user.key -out user.csr -subj "/O=$GROUP/CN=$USER_NAME" 2>/dev/null',
  `printf '${SIGNING_REQUEST}' "$USER_NAME" "$(base64 -w0 user.csr)" | kubectl apply -f -`,
  'kubectl certificate approve "$USER_NAME" && sleep 1',
  `kubectl get csr "$USER_NAME" -o jsonpath='{.status.certificate}' | base64 -d > user.crt`,
  `${RULE}; echo "Cert generated: /certs/user.key and /certs/user.crt"; ${RULE}`,
  'if [ -n "$SET_CONTEXT" ]; then',
  "  kubectl config set-cluster own --server=https://kubernetes.default.svc \\",
  "    --certificate-authority=/var/run/secrets/kubernetes.io/serviceaccount/ca.crt",
  '  kubectl config set-credentials "$USER_NAME" --client-key=user.key --client-certificate=user.crt --embed-certs',
  '  kubectl config set-context "$USER_NAME" --user="$USER_NAME" --cluster=own',
  '  kubectl config use-context "$USER_NAME" && echo "** Using context for user: $USER_NAME; group: $GROUP"',
  "fi",
  `if [ -n "$PRINT_CERTS" ]; then cat user.key user.crt; else ${WAIT}; fi`,
];

const SERVER_CERTIFICATE = [
  "openssl req -x509 -newkey rsa:2048 -nodes -keyout ca-key.pem -out ca.pem -subj /O=KIAMOL -days 730 2>/dev/null",
  'openssl req -new -newkey rsa:2048 -nodes -keyout server-key.pem -out /tmp/csr -subj "/CN=$HOST_NAME" 2>/dev/null',
  'echo "subjectAltName = $SAN" > /tmp/names',
  "openssl x509 -req -in /tmp/csr -CA ca.pem -CAkey ca-key.pem -extfile /tmp/names -days 730 -out server-cert.pem",
  `${RULE}; echo Certs generated.; ${RULE}`,
  'if [ -n "$CREATE_SECRET" ]; then',
  '  kubectl create secret tls "$CREATE_SECRET" --key=server-key.pem --cert=server-cert.pem',
  '  kubectl label secret "$CREATE_SECRET" "kiamol=$SECRET_LABEL" && base64 -w0 ca.pem > ca.base64',
  "fi",
  WAIT,
];

const SAN = ["hello", "vweb", "todo", "todo2", "pi"].map((name) => `DNS:${name}.kiamol.local`).join(",");

export const OPERATIONS: readonly Entry[] = [
  dotnet("kiamol/ch07-simple-proxy", "SimpleProxy.dll", simpleProxy),
  small("ch10-web-ping", webPing, { TARGET: "blog.sixeyed.com", METHOD: "HEAD", INTERVAL: "3000" }),
  small("ch12-memory-allocator", allocator),
  small("ch14-image-gallery", gallery),
  small("ch14-image-of-the-day", pictures),
  small("ch14-access-log", accessLog),
  scripted("ch15-cert-generator", { HOST_NAME: "kiamol.local", SAN }, SERVER_CERTIFICATE),
  scripted("ch17-user-cert-generator", { USER_NAME: "reader@kiamol.net", GROUP: "kiamol" }, USER_CERTIFICATE),
];
