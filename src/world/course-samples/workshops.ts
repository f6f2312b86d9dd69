/** Sample apps from courses and workshops, modeled as far as their exercises need. */
import { nginxWith } from "../base/nginx/images";
import { html, json, plain } from "../kit/responses";
import { busybox, type Entry } from "../kit/entry";
import { SECOND, type Process } from "../kit/kernel";
import {
  MIB,
  takeMemory,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
} from "../kit/runtime";
import { own } from "../kit/shared";
import { hello } from "../kit/web-app";

const podOf = ({ context }: Call): string => context.sandbox.name;
const missing = (path: string): ProgramResponse => plain(`Cannot GET ${path}\n`, 404);

/** A process's greeting count and health toggles. */
interface AppState {
  greeted: number;
  behaves: boolean;
  lives: boolean;
}
const appStates = new WeakMap<Process, AppState>();

function appStateOf({ process }: Call): AppState {
  const known = appStates.get(process) ?? { greeted: 0, behaves: true, lives: true };
  appStates.set(process, known);
  return known;
}

/** Exceeds the pod's limit, because the JVM sizes its heap from the node's memory. */
const CONSUMED = 1024 * MIB;
const GREETINGS: Readonly<Record<string, string>> = { 1: "Aloha", 2: "Bonjour" };

const GREETING_FILE = "/tmp/demo/greeting.txt";
const json500 = (path: string): ProgramResponse => ({
  ...json({ status: 500, error: "Internal Server Error", path }),
  status: 500,
});

/** Has endpoints to toggle readiness and liveness, exhaust memory, call another service and show settings. */
function myboot({ path }: ProgramRequest, call: Call): ProgramResponse {
  const appState = appStateOf(call);
  const set = (name: string, defaultValue = "Default"): string => call.variables.get(name) ?? defaultValue;
  const bad = (isWell: boolean, well: string, ill: string): ProgramResponse =>
    plain(isWell ? well : ill, isWell ? 200 : 503);
  switch (path) {
    case "/": {
      const defaultValue = own(GREETINGS, versionOf(call.context, "1").replace(/^v/, "")) ?? "Jambo";
      return plain(
        `${set("GREETING", defaultValue)} from Spring Boot! ${++appState.greeted} on ${podOf(call)}\n`,
      );
    }
    case "/sysresources":
      return plain(` Memory: ${CONSUMED / MIB} Cores: 2\n`);
    case "/consume":
      takeMemory(call.process, call.context, CONSUMED);
      return plain("Allocated about 80% of the max allowed JVM memory size\n");
    case "/health":
      return bad(appState.behaves, "I am fine, thank you\n", "Bad");
    case "/alive":
      return bad(
        appState.lives,
        "It's Alive! (Frankenstein)\n",
        "All dead, not mostly dead (Princess Bride)",
      );
    case "/misbehave":
    case "/behave":
      appState.behaves = path === "/behave";
      return plain(appState.behaves ? "Ain't Misbehaving" : "Misbehaving");
    case "/shot":
    case "/reborn":
      appState.lives = path === "/reborn";
      return plain(appState.lives ? "I have been reborn" : "I have been shot in the head");
    case "/configure":
      return plain(
        `Configuration for : ${podOf(call)}\ndatabaseConn=${set("DBCONN")}\nmsgBroker=${set("MSGBROKER")}\n` +
          `greeting=${set("GREETING")}\nlove=${set("LOVE")}\n`,
      );
    case "/appendgreetingfile":
      call.files.write(GREETING_FILE, (call.files.read(GREETING_FILE) ?? "") + set("GREETING", "Jambo"));
      return { status: 201, body: "" };
    case "/readgreetingfile": {
      const text = call.files.read(GREETING_FILE);
      return text === undefined ? json500(path) : plain(text);
    }
    case "/callinganother":
      return { status: 200, body: "", passes: { url: "http://mynode.yourspace.svc.cluster.local:8000/" } };
    default:
      return missing(path);
  }
}

/** The image's name in each of the course authors' repositories. */
const burr = (name: string): string =>
  ["quay.io/rhdevelopers", "quay.io/burrsutter", "burrsutter", "9stepsawesome"]
    .map((account) => `${account}/${name}`)
    .join(" ");

const java = {
  size: 250,
  portVariable: "SERVER_PORT",
  tools: "teaching",
  more: {
    startup: 2 * SECOND,
    memoryBytes: 180 * MIB,
    logFormat: { start: () => ["Started Application in 1.9 seconds (process running for 2)"] },
  },
} as const;

/** Serves the shop's pages and health endpoint. */
const shop =
  (answers: Readonly<Record<string, () => ProgramResponse>>) =>
  ({ path }: ProgramRequest): ProgramResponse => {
    if (path.startsWith("/actuator/health")) return json({ status: "UP", groups: ["liveness", "readiness"] });
    return path === "/health" ? plain("OK") : (own(answers, path)?.() ?? missing(path));
  };

const PRODUCTS = [
  { id: "cc789f85-1476-452a-8100-9e74502198e0", name: "Pocket watch", price: 385 },
  { id: "87e89b11-d319-446d-b9be-50adcca5224a", name: "Chronograf classic", price: 513 },
];

const retail = (name: string): string => `public.ecr.aws/aws-containers/retail-store-sample-${name}`;

const page = (title: string, text: string): string =>
  `<!DOCTYPE html>\n<html>\n<head><title>${title}</title></head>\n<body>\n<h1>${title}</h1>\n<p>${text}</p>\n` +
  "</body>\n</html>\n";

const INDEX = "/usr/share/nginx/html/index.html";
const CONF = "/etc/nginx/conf.d/default.conf";

export const WORKSHOPS: readonly Entry[] = [
  hello(burr("myboot"), "*", { ...java, port: 8080, handleRequest: myboot }),
  hello(burr("mynode"), "*", {
    port: 8000,
    size: 200,
    tools: "debian with curl",
    handleRequest: (_, call) => plain(`Node Hello on ${podOf(call)} ${appStateOf(call).greeted++}\n`),
  }),
  hello(burr("quarkus-demo"), "*", {
    port: 8080,
    size: 100,
    tools: "debian with curl",
    handleRequest: ({ path }, call) =>
      path === "/healthz"
        ? plain("OK")
        : plain(`Supersonic Subatomic Java with Quarkus ${podOf(call)}:${++appStateOf(call).greeted}\n`),
  }),
  ...[1, 2, 3, 4].map((version) =>
    nginxWith("stacksimplify/kubenginx", `=${version}.0.0`, {
      [INDEX]: page("Welcome to Stack Simplify", `Application Version: V${version}`),
    }),
  ),
  nginxWith("stacksimplify/kube-frontend-nginx", "*", {
    [CONF]:
      "server {\n  listen 80;\n  location / {\n    proxy_pass http://my-backend-service:8080;\n  }\n}\n",
  }),
  hello("stacksimplify/kube-helloworld", "*", {
    ...java,
    port: 8080,
    handleRequest: ({ path }, call) =>
      path === "/hello" ? plain(`Hello World  V1 ${podOf(call).slice(-5)}`) : missing(path),
  }),
  hello(retail("ui"), "*", {
    ...java,
    port: 8080,
    handleRequest: shop({
      "/": () => ({ status: 302, headers: { location: "/home" }, body: "" }),
      "/home": () => html(page("Retail Store Sample", "The most public secret shop")),
    }),
  }),
  hello(retail("catalog"), "*", {
    port: 8080,
    tools: "debian with curl",
    handleRequest: shop({
      "/catalog/products": () => json(PRODUCTS),
      "/catalog/size": () => json({ size: PRODUCTS.length }),
    }),
  }),
  hello(["cart", "orders", "checkout", "assets"].map(retail).join(" "), "*", {
    ...java,
    port: 8080,
    handleRequest: shop({}),
  }),
  hello("ghcr.io/eficode-academy/quotes-flask-frontend", "*", {
    port: 5000,
    tools: "debian with curl",
    handleRequest: ({ path }, { variables }) => {
      const backend = `http://${variables.get("BACKEND_HOST")}:${variables.get("BACKEND_PORT") ?? 5000}`;
      if (path === "/health") return plain("healthy");
      const quotes = html(page("Quotes", "A quote a day"));
      return variables.has("BACKEND_HOST") ? { ...quotes, dependencies: [`${backend}/health`] } : quotes;
    },
  }),
  hello("ghcr.io/eficode-academy/quotes-flask-backend", "*", {
    port: 5000,
    tools: "debian with curl",
    handleRequest: ({ path }) =>
      path === "/health" ? plain("healthy") : json(["To begin is half the work."]),
  }),
  hello("jpetazzo/busyhttp", "*", {
    port: 80,
    handleRequest: () => ({ ...plain("I've been busy.\n"), cpu: SECOND }),
  }),
  {
    names: "jpetazzo/clock bretfisher/clock",
    tags: "*",
    base: [busybox],
    size: 0,
    tools: "busybox",
    entrypoint: [],
    cmd: ["/bin/sh", "-c", "while date; do sleep 1; done"],
  },
  hello("jpetazzo/color", "*", {
    port: 80,
    handleRequest: ({ path, ip }, call) => {
      const { namespace, name } = call.context.sandbox;
      return plain(`This is pod ${namespace}/${name} on linux/amd64, serving ${path} for ${ip}:0.\n`);
    },
  }),
];
