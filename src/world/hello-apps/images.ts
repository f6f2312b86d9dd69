/** Hello-world web apps from tutorials. */
import { html, JSON_TYPE, plain } from "../kit/responses";
import { formatTime } from "../kit/api";
import { behaviorWith, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { MS } from "../kit/kernel";
import { slashed } from "../kit/log-formats";
import {
  behave,
  MIB,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { isRecord, own } from "../kit/shared";
import { hello, type Hello } from "../kit/web-app";

const nameOf = ({ context }: Call): string => context.sandbox.name;

/** Formats request headers for echo servers. */
const headerLines = ({ headers }: ProgramRequest, line: (name: string, value: string) => string): string =>
  Object.entries(headers)
    .map(([name, value]) => `${line(name, value)}\n`)
    .join("");

const capital = (name: string): string =>
  name.replaceAll(/(^|-)([a-z])/g, (_, dash: string, letter: string) => dash + letter.toUpperCase());

const bodyOf = ({ request }: ProgramRequest): string => {
  const body = isRecord(request) ? request["body"] : undefined;
  return typeof body === "string" && body !== "" ? body : "-no body in request-";
};

function echo(asked: ProgramRequest, call: Call): ProgramResponse {
  const uri = `http://${asked.headers.host?.replace(/:\d+$/, "") ?? ""}:${asked.port}${asked.text}`;
  const query = asked.text.split("?")[1] ?? "";
  const headers = headerLines(asked, (name, value) => `${name}=${value}`);
  if (versionOf(call.context, "2.5") === "1.4")
    return plain(
      `CLIENT VALUES:\nclient_address=${asked.ip}\ncommand=${asked.method}\nreal path=${asked.text}\n` +
        `query=${query || "nil"}\nrequest_version=1.1\nrequest_uri=${uri}\n\n` +
        `SERVER VALUES:\nserver_version=nginx: 1.10.0 - lua: 10001\n\n` +
        `HEADERS RECEIVED:\n${headers}BODY:\n${bodyOf(asked)}`,
    );
  const tabbed = headers.replaceAll(/^(?=.)/gm, "\t");
  return plain(
    `\n\nHostname: ${nameOf(call)}\n\nPod Information:\n\t-no pod information available-\n\n` +
      "Server values:\n\tserver_version=nginx: 1.14.2 - lua: 10015\n\n" +
      `Request Information:\n\tclient_address=${asked.ip}\n\tmethod=${asked.method}\n\treal path=${asked.text}\n` +
      `\tquery=${query}\n\trequest_version=1.1\n\trequest_scheme=http\n\trequest_uri=${uri}\n\n` +
      `Request Headers:\n${tabbed}\nRequest Body:\n\t${bodyOf(asked)}\n\n`,
  );
}

/** Formats JSON like Python's `json.dumps`. */
const spaced = (value: object): string =>
  `{${Object.entries(value)
    .map(([key, item]) => `${JSON.stringify(key)}: ${JSON.stringify(item)}`)
    .join(", ")}}`;

const COLOURS: Readonly<Record<string, string>> = {
  red: "#e74c3c",
  green: "#16a085",
  blue: "#2980b9",
  blue2: "#30336b",
  pink: "#be2edd",
  darkblue: "#130f40",
};

/** The source file that the tutorial displays, rewritten to match `bootcamp`. */
const BOOTCAMP = `const http = require("http");

const pod = process.env.HOSTNAME;
// The image with the tag v2 has a 2 here.
const version = 1;

// Whoever asks is told which pod has answered, and its version.
const server = http.createServer((request, response) => {
  response.writeHead(200, { "Content-Type": "text/plain" });
  response.end("Hello Kubernetes bootcamp! | Running on: " + pod + " | v=" + version + "\\n");
});

server.listen(8080, () => {
  console.log("Kubernetes Bootcamp App Started At:", new Date(), "| Running On: ", pod);
});
`;

const bootcamp = (names: string, tags: string): Entry =>
  hello(names, tags, {
    port: 8080,
    size: 80,
    tools: "debian with curl",
    handleRequest: (_, call) =>
      plain(`Hello Kubernetes bootcamp! | Running on: ${nameOf(call)} | v=${versionOf(call.context, "1")}\n`),
    more: {
      memoryBytes: 30 * MIB,
      logFormat: {
        start: (call) => [
          `Kubernetes Bootcamp App Started At: ${formatTime(call.process.wallTime)} | Running On:  ${nameOf(call)} `,
        ],
      },
    },
    image: { cmd: [], files: { "/server.js": BOOTCAMP } },
  });

/** Each process's health status, as set by `POST /health`. */
const healths = new WeakMap<Call["process"], number>();

function whoami(asked: ProgramRequest, call: Call): ProgramResponse {
  if (asked.path === "/health") {
    if (asked.method !== "POST") return plain("", healths.get(call.process));
    const status = bodyOf(asked).trim();
    if (!/^[1-5]\d\d$/.test(status)) return plain("", 400);
    healths.set(call.process, Number(status));
    return plain("");
  }
  return plain(
    `Hostname: ${nameOf(call)}\nIP: 127.0.0.1\nIP: ${call.process.ip}\n` +
      `RemoteAddr: ${asked.ip}:${40_000 + asked.port}\n` +
      `${asked.method} ${asked.text} HTTP/1.1\n${headerLines(asked, (n, v) => `${capital(n)}: ${v}`)}\n`,
  );
}

/** Course Labs' variant: has a quiet mode, and fails all paths when unhealthy. */
function labsWhoami(asked: ProgramRequest, call: Call): ProgramResponse {
  const status = healths.get(call.process) ?? 200;
  if (asked.path !== "/health" && status !== 200) return plain("", status);
  const answer = whoami(asked, call);
  const said = String(answer.body).replace("IP: 127.0.0.1\n", "");
  const isQuiet = (flagOf(call.words, "mode") ?? call.variables.get("WHOAMI_MODE")) === "q";
  return { ...answer, body: isQuiet ? said.replace(/RemoteAddr:[^]*/, "") : said };
}

const LABS_WHOAMI: Hello = {
  port: 80,
  handleRequest: labsWhoami,
  more: { logFormat: { start: () => ["Starting up on port 80"] } },
};

/** Serves the text from its flag or environment. */
const httpEcho: Executable = (call) => {
  const text = flagOf(call.words, "text") ?? call.variables.get("ECHO_TEXT") ?? "";
  const port = Number(/\d+$/.exec(flagOf(call.words, "listen") ?? "")?.[0] ?? 5678);
  if (text === "") {
    call.err("Missing -text option!\n");
    return (function* ended() {
      return 127;
    })();
  }
  const handleRequest = (): ProgramResponse => plain(`${text}\n`);
  const serving = {
    ports: [port],
    addresses: [flagOf(call.words, "listen")],
    onlyTcp: true,
    latency: [200, 1 * MS],
    cpuPerRequest: 200,
    handleRequest,
  } as const;
  const logFormat = {
    start: () => [`${slashed(call.process.wallTime)} [INFO] server is listening on :${port}`],
  };
  return behave(behaviorWith({ memoryBytes: 4 * MIB, serving, logFormat }), call);
};

/** Request count per podinfo process. */
const served = new WeakMap<object, number>();

/** `podcli check http localhost:9898/healthz`: podinfo's health check client. */
const podcli: Executable = function* ({ words, run, err }) {
  const code = yield* run(["wget", "-qO-", words.at(-1) ?? ""]);
  if (code !== 0) err("check failed\n");
  return code;
};

export const IMAGES: readonly Entry[] = [
  bootcamp("gcr.io/google-samples/kubernetes-bootcamp", "=v1 v2"),
  bootcamp("jocatalin/kubernetes-bootcamp", "=v1 v2 latest"),
  hello(
    "gcr.io/google-samples/hello-app us-docker.pkg.dev/google-samples/containers/gke/hello-app",
    "=1.0 2.0 latest",
    {
      port: 8080,
      // Recent builds have no shell, but the documentation's exercises need one.
      tools: "alpine",
      portVariable: "PORT",
      handleRequest: (_, call) =>
        plain(`Hello, world!\nVersion: ${versionOf(call.context, "1.0")}.0\nHostname: ${nameOf(call)}\n`),
      more: {
        logFormat: {
          start: ({ process }, [port = 8080]) => [
            `${slashed(process.wallTime)} Server listening on port ${port}`,
          ],
          access:
            ({ path }, { at }) =>
            () =>
              `${slashed(at)} Serving request: ${path}`,
        },
      },
    },
  ),
  hello("gcr.io/google-samples/node-hello", "=1.0", {
    port: 8080,
    size: 240,
    tools: "debian with curl",
    image: { title: "node server.js" },
    handleRequest: () => plain("Hello Kubernetes!"),
  }),
  hello("registry.k8s.io/echoserver registry.k8s.io/e2e-test-images/echoserver", "1.0-10 2.1-9", {
    port: 8080,
    size: 40,
    handleRequest: echo,
  }),
  hello("kicbase/echo-server jmalloc/echo-server", "*", {
    port: 8080,
    tools: "none",
    portVariable: "PORT",
    handleRequest: (asked, call) =>
      plain(
        `Request served by ${nameOf(call)}\n\nHTTP/1.1 ${asked.method} ${asked.text}\n\n` +
          headerLines(asked, (name, value) => `${capital(name)}: ${value}`),
      ),
    more: { logFormat: { start: (_, [port = 8080]) => [`Echo server listening on port ${port}.`] } },
  }),
  hello("traefik/whoami containous/whoami", "*", { port: 80, tools: "none", handleRequest: whoami }),
  hello("sixeyed/whoami", "=24.07", LABS_WHOAMI),
  hello("sixeyed/whoami", "*", { ...LABS_WHOAMI, tools: "none" }),
  hello("nginxdemos/hello", "*", {
    port: 80,
    size: 20,
    handleRequest: (asked, call) =>
      plain(`Server address: ${call.process.ip}:80\nServer name: ${nameOf(call)}\nURI: ${asked.text}\n`),
  }),
  hello("paulbouwer/hello-kubernetes", "1.0-10", {
    port: 8080,
    size: 40,
    portVariable: "PORT",
    handleRequest: (_, call) =>
      html(
        `<!DOCTYPE html>\n<html>\n<head><title>Hello Kubernetes!</title></head>\n<body>\n` +
          `<h1>${call.variables.get("MESSAGE") ?? "Hello world!"}</h1>\n` +
          `<p>pod: ${nameOf(call)}</p>\n</body>\n</html>\n`,
      ),
  }),
  hello("pbitty/hello-from", "=latest", {
    port: 80,
    handleRequest: (_, call) => plain(`Hello from ${nameOf(call)} (${call.process.ip})`),
  }),
  hello("quay.io/openshiftlabs/simpleservice", "=0.4.0 0.5.0 latest", {
    port: 9876,
    size: 250,
    tools: "debian with curl",
    portVariable: "PORT0",
    handleRequest({ path, headers, ip }, call) {
      const version = call.variables.get("SIMPLE_SERVICE_VERSION") ?? versionOf(call.context, "0.5.0");
      const about = { host: headers.host ?? "", version, from: ip };
      const env = Array.from(call.variables, ([name, value]) => `'${name}': '${value}'`).join(", ");
      const pages = { "/info": about, "/health": { healthy: true }, "/env": { version, env: `{${env}}` } };
      const said = own<object>(pages, path) ?? { ...about, result: "all is well" };
      return { status: 200, headers: JSON_TYPE, body: spaced(said) };
    },
  }),
  hello("kodekloud/webapp-color kodekloud/simple-webapp", "=latest v1 v2 v3 red green blue", {
    port: 8080,
    size: 30,
    handleRequest: ({ path }, call) => {
      const version = versionOf(call.context, "0").replace(/^v/, "");
      const usual =
        own({ 1: "blue", 2: "green" }, version) ??
        /:(green|blue)$/.exec(call.context.container.image)?.[1] ??
        "red";
      const name = flagOf(call.words, "color") ?? call.variables.get("APP_COLOR") ?? usual;
      if (path === "/info") return plain(`Hello, Application Version: v${version} ; Color: ${name}`);
      const colour = own(COLOURS, name) ?? name;
      return html(
        `<!doctype html>\n<title>Hello from Flask</title>\n<body style="background: ${colour};"></body>\n` +
          `<h1>Hello from ${nameOf(call)}!</h1>\n`,
      );
    },
  }),
  hello("stefanprodan/podinfo ghcr.io/stefanprodan/podinfo", "*", {
    port: 9898,
    addressOf: ({ words }) => flagOf(words, "host"),
    size: 25,
    handleRequest: ({ path }, call) => {
      const version = versionOf(call.context, "6.9.4");
      const count = (served.get(call.process) ?? 0) + 1;
      served.set(call.process, count);
      if (path === "/metrics")
        return plain(`# TYPE http_requests_total counter\nhttp_requests_total ${count}\n`);
      if (path === "/healthz" || path === "/readyz")
        return { status: 200, headers: JSON_TYPE, body: '{\n  "status": "OK"\n}' };
      const message = call.variables.get("PODINFO_UI_MESSAGE") ?? `greetings from podinfo v${version}`;
      const said = { hostname: nameOf(call), version, message };
      return { status: 200, headers: JSON_TYPE, body: JSON.stringify(said, null, 2) };
    },
    image: { programs: { podcli } },
  }),
  // Uses CPU on every request, to demonstrate autoscaling.
  hello("registry.k8s.io/hpa-example", "*", {
    port: 80,
    size: 150,
    tools: "debian with curl",
    handleRequest: () => ({ ...html("OK!"), cpu: 100 * MS }),
  }),
  {
    names: "hello-world",
    tags: "=latest linux",
    base: [],
    size: 2500,
    tools: "none",
    cmd: ["/hello"],
    programs: {
      *hello(call) {
        call.out(
          "\nHello from Docker!\nThis message shows that your installation appears to be working correctly.\n\n",
        );
        return 0;
      },
    },
  },
  {
    names: "hashicorp/http-echo",
    tags: "0.1-2 1.0",
    base: [],
    size: 4 * MIB,
    tools: "none",
    entrypoint: ["/http-echo"],
    programs: { "http-echo": httpEcho },
  },
];
