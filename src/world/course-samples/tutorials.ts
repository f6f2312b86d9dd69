/** Small servers from well-known courses. Each serves the text that its chapter expects. */
import { bodyOf, html, JSON_TYPE, plain } from "../kit/responses";
import type { Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { SECOND } from "../kit/kernel";
import { versionOf, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { jsonOrText } from "../kit/shared";
import { hello } from "../kit/web-app";
import { mongoExpress } from "../mongodb/applications";

const podOf = ({ context }: Call): string => context.sandbox.name;
const tagOf = ({ context }: Call): string => /:([\w.-]+)$/.exec(context.container.image)?.[1] ?? "latest";
const json = (value: unknown, status = 200): ProgramResponse => ({
  status,
  headers: JSON_TYPE,
  body: `${JSON.stringify(value, null, 2)}\n`,
});
const page = (title: string, text: string): ProgramResponse =>
  html(
    `<html>\n<head><title>${title}</title></head>\n<body>\n<h1>${title}</h1>\n<p>${text}</p>\n</body>\n</html>\n`,
  );

/** httpbin: echoes the request, with an optional delay and status. */
function httpbin(asked: ProgramRequest, call: Call): ProgramResponse {
  const { path, headers, query, method, ip } = asked;
  const [, first = "", second = ""] = path.split("/");
  const named = Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [
      name.replaceAll(/(^|-)([a-z])/g, (_, dash: string, letter: string) => dash + letter.toUpperCase()),
      value,
    ]),
  );
  const url = `http://${headers.host ?? ""}${asked.text}`;
  const about = { args: query, headers: named, origin: ip, url };
  switch (first) {
    case "":
      return page("httpbin.org", "A simple HTTP Request &amp; Response Service.");
    case "headers":
      return json({ headers: named });
    case "ip":
      return json({ origin: ip });
    case "user-agent":
      return json({ "user-agent": headers["user-agent"] ?? "" });
    case "hostname":
      return json({ hostname: podOf(call) });
    case "status":
      return { status: Number(second) || 200, body: "" };
    case "delay":
      return { ...json(about), wait: Math.min(Number(second) || 0, 10) * SECOND };
    case "get":
      return method === "GET" ? json(about) : plain("Method Not Allowed\n", 405);
    case "anything":
    case "post":
    case "put":
    case "delete":
    case "patch": {
      const data = bodyOf(asked);
      const read = jsonOrText(data);
      return json({ ...about, method, data, json: typeof read === "string" ? null : read });
    }
    default:
      return plain("Not Found\n", 404);
  }
}

/** Page text of the sample images from "The Kubernetes Book", by tag. */
const K8S_BOOK: Readonly<Record<string, string>> = {
  "text-dev": "Hello from the DEV Namespace!",
  "text-prod": "Hello from the PROD Namespace!",
  "shield-ingress": "Hello from the SHIELD app",
  "hydra-ingress": "Hello from the HYDRA app",
  "shield-01": "Hello from S.H.I.E.L.D.",
};

export const TUTORIALS: readonly Entry[] = [
  hello("kennethreitz/httpbin docker.io/kong/httpbin", "*", {
    port: 80,
    portOf: ({ words }) => Number((flagOf(words, "b") ?? flagOf(words, "bind"))?.split(":").at(-1)),
    addressOf: ({ words }) => flagOf(words, "b") ?? flagOf(words, "bind"),
    commands: ["gunicorn", "pipenv"],
    handleRequest: httpbin,
    tools: "debian",
    size: 150,
  }),
  hello("mongo-express", "*", {
    port: 8081,
    size: 50,
    handleRequest: mongoExpress,
    more: {
      logFormat: {
        start: () => [
          "Welcome to mongo-express 1.0.2",
          "Mongo Express server listening at http://0.0.0.0:8081",
        ],
      },
    },
  }),
  hello("mccutchen/go-httpbin", "*", {
    port: 8080,
    handleRequest: httpbin,
    tools: "none",
    portVariable: "PORT",
  }),
  hello("nigelpoulton/k8sbook nigelpoulton/getting-started-k8s nigelpoulton/qsk-book", "any", {
    port: 8080,
    size: 60,
    tools: "alpine with curl",
    handleRequest: (_, call) => {
      const said = K8S_BOOK[tagOf(call)];
      if (said !== undefined) return plain(`${said}\nHostname: ${podOf(call)}\n`);
      return page("K8s rocks!", `Version ${versionOf(call.context, "1.0")}, served by ${podOf(call)}`);
    },
  }),
  hello("bretfisher/httpenv jpetazzo/httpenv", "*", {
    port: 8888,
    handleRequest: (_, { variables }) => json(Object.fromEntries(variables)),
  }),
  hello("ibmcom/guestbook", "*", {
    port: 3000,
    handleRequest: ({ path }, call) => {
      if (path === "/healthz") return plain("OK");
      if (path === "/hello")
        return plain(`Hello from guestbook. Your app is up! (Hostname: ${podOf(call)})\n`);
      if (path === "/env") return json(Object.fromEntries(call.variables));
      return page(`Guestbook - ${tagOf(call)}`, "Messages");
    },
  }),
  hello("cloudnatived/demo", "any", {
    port: 8888,
    tools: "none",
    handleRequest: ({ path }, { variables }) => {
      if (path === "/healthz") return plain("OK\n");
      return plain(`${variables.get("GREETING") ?? "Hello"}, 世界\n`);
    },
  }),
  hello("in28min/hello-world-rest-api", "any", {
    port: 8080,
    size: 60,
    handleRequest: ({ path }, call) => {
      if (path === "/") return plain("{healthy:true}");
      const version = /^0\.0\.(\d)/.exec(tagOf(call))?.[1] ?? "1";
      return path === "/hello-world"
        ? plain(`Hello World  V${version} ${podOf(call).slice(-5)}`)
        : plain("Not Found", 404);
    },
  }),
  hello("containersol/k8s-deployment-strategies", "*", {
    port: 8080,
    handleRequest: ({ path }, call) =>
      /^\/(?:ready|live)$/.test(path)
        ? plain("OK")
        : plain(`Host: ${podOf(call)}, Version: ${call.variables.get("VERSION") ?? "v1.0.0"}\n`),
  }),
  hello("wbitt/network-multitool praqma/network-multitool ghcr.io/eficode-academy/network-multitool", "any", {
    port: 80,
    portVariable: "HTTP_PORT",
    image: {
      entrypoint: ["/docker-entrypoint.sh"],
      cmd: ["server"],
      programs: { "docker-entrypoint.sh": ({ run, words }) => run(words.slice(1)) },
    },
    tools: "teaching",
    size: 40,
    handleRequest: (_, call) =>
      plain(`Network MultiTool (with NGINX) - ${podOf(call)} - ${call.process.ip}\n`),
  }),
  hello("us-docker.pkg.dev/google-samples/containers/gke/whereami gcr.io/google-samples/whereami", "*", {
    port: 8080,
    portOf: ({ variables }) => (variables.get("GRPC_ENABLED") === "True" ? 9090 : undefined),
    tools: "debian with curl",
    handleRequest: ({ path, headers }, call) => {
      if (path === "/healthz") return plain("OK");
      const pod_name = podOf(call);
      const all = {
        host_header: headers.host ?? "",
        metadata: call.variables.get("METADATA") ?? "frontend",
        node_name: call.variables.get("NODE_NAME") ?? call.context.host.name,
        pod_ip: call.process.ip,
        pod_name,
        pod_namespace: call.context.sandbox.namespace,
      };
      return path === "/pod_name" ? plain(pod_name) : json(all);
    },
  }),
];
