/** Azure quickstart apps: a Redis-backed voting app, and a shop that sends orders to RabbitMQ. */
import { bodyOf, html, json, deferredResponse, plain } from "../kit/responses";
import { behaviorWith, runs, type Entry } from "../kit/entry";
import { button, fieldsOf, form, sheet } from "../kit/forms";
import { MS, type Process, type Task } from "../kit/kernel";
import {
  behave,
  MIB,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type UpstreamRequest,
} from "../kit/runtime";
import { at, escapeMarkup, readJson, recordsIn, textIn } from "../kit/shared";
import { front } from "../kit/web-app";
import { AMQP, AMQP_PORT } from "../rabbitmq/tools";
import { queryRedis } from "../redis/images";

const FAILED = html("<h1>Internal Server Error</h1>\n", 500);

/** Counters are initialized once per process. If Redis loses them, the app fails until it restarts. */
const counting = new WeakSet<Process>();

function* vote(asked: ProgramRequest, call: Call): Task<ProgramResponse> {
  if (asked.path !== "/") return html("<h1>Not Found</h1>\n", 404);
  const set = (name: string, usual = ""): string => call.variables.get(name) || usual;
  const ask = (...words: string[]) =>
    queryRedis(call, set("REDIS"), words, { port: 6379, password: set("REDIS_PWD") });
  const options = [set("VOTE1VALUE", "Cats"), set("VOTE2VALUE", "Dogs")];
  const chosen = textIn(fieldsOf(asked), "vote");
  if (asked.method === "POST" && chosen === "") return html("<h1>Bad Request</h1>\n", 400);
  const counts: string[] = [];
  for (const name of options) {
    const isNew = !counting.has(call.process) && (yield* ask("GET", name)) === null;
    if (isNew || chosen === "reset") yield* ask("SET", name, "0");
    if (chosen === name) yield* ask("INCR", name);
    const count = yield* ask("GET", name);
    if (typeof count !== "string") return FAILED;
    counts.push(escapeMarkup(`${name} - ${count}`));
  }
  counting.add(call.process);
  const buttons = [...options.map((name) => button("vote", name)), button("vote", "reset", "Reset")];
  const results = `<div id="results"> ${counts.join(" | ")} </div>`;
  return sheet(set("TITLE", "Azure Voting App"), `${form("/", buttons.join(" "))}\n${results}`);
}

/** A subset of the real store's ten products. */
const PRODUCTS = Object.entries({
  "Contoso Catnip's Friend": 9.99,
  "Salty Sailor's Squeaky Squid": 6.99,
  "Mermaid's Mice Trio": 12.99,
}).map(([name, price], i) => ({ id: i + 1, name, price }));

const passing = (passes: UpstreamRequest, failed: ProgramResponse): ProgramResponse => ({
  ...failed,
  passes,
  otherwise: () => failed,
});

function products({ path }: ProgramRequest): ProgramResponse {
  const found = path === "/" ? PRODUCTS : PRODUCTS.find(({ id }) => path === `/${id}`);
  return found === undefined ? plain("", 404) : json(found);
}

function orders(asked: ProgramRequest, { variables }: Call): ProgramResponse {
  if (asked.method !== "POST" || asked.path !== "/") return json({ error: "Not Found" }, 404);
  const set = (name: string): string => variables.get(`ORDER_QUEUE_${name}`) ?? "";
  const tell = (words: readonly string[], then: ProgramResponse): ProgramResponse =>
    passing(
      {
        url: `http://${set("HOSTNAME")}:${set("PORT") || AMQP_PORT}/`,
        method: AMQP,
        headers: { authorization: `${set("USERNAME")}:${set("PASSWORD")}` },
        body: JSON.stringify(words),
        read: (reply) => (at(readJson(reply), "error") === undefined ? then : FAILED),
      },
      FAILED,
    );
  return tell(["declare", set("NAME")], tell(["publish", set("NAME"), bodyOf(asked)], plain("", 201)));
}

/** The real page has a JavaScript cart. Here, each button orders one item. */
function store(asked: ProgramRequest): ProgramResponse {
  const [catalogue, desk] = ["http://product-service:3002/", "http://order-service:3000/"];
  const gone = html("<h1>502 Bad Gateway</h1>\n", 502);
  if (/^\/(?:api\/)?products$/.test(asked.path)) return passing({ url: catalogue }, gone);
  if (/^\/(?:api\/orders|order)$/.test(asked.path)) return passing({ url: desk }, gone);
  if (asked.path !== "/") return html("<h1>404 Not Found</h1>\n", 404);
  const page = (text: string): ProgramResponse => sheet("Contoso Pet Store", text);
  if (asked.method === "POST") {
    const body = JSON.stringify({ items: [{ productId: Number(fieldsOf(asked)["id"]), quantity: 1 }] });
    const told = (isTaken: boolean): ProgramResponse =>
      page(`<p>The order ${isTaken ? "is placed" : "could not be placed"}. <a href="/">Products</a></p>`);
    return passing({ url: desk, body, read: (_, { status }) => told(status === 201) }, told(false));
  }
  const row = ({ id, name, price }: Record<string, unknown>): string =>
    form(
      "/",
      `<p>${escapeMarkup(`${String(name)}, ${String(price)}`)} ${button("id", String(id), "Order")}</p>`,
    );
  const read = (reply: string): ProgramResponse => page(recordsIn(readJson(reply)).map(row).join("\n"));
  return passing({ url: catalogue, read }, page("<p>The products could not be fetched.</p>"));
}

/** The manifests set very small resource values, down to 1m of CPU and 7 MiB of memory. */
function part(
  name: string,
  port: number,
  memory: number,
  own: (asked: ProgramRequest, call: Call) => ProgramResponse,
): Entry {
  const handleRequest = (asked: ProgramRequest, call: Call): ProgramResponse =>
    asked.path === "/health" ? json({ status: "ok" }) : own(asked, call);
  const serving = {
    ports: [port],
    onlyTcp: true,
    latency: [300, 2 * MS],
    cpuPerRequest: 100,
    handleRequest,
  } as const;
  const behaviour = behaviorWith({ startup: 200 * MS, memoryBytes: memory * MIB, cpuMilli: 0, serving });
  return runs(`ghcr.io/azure-samples/aks-store-demo/${name}`, "*", name, (call) => behave(behaviour, call));
}

export const IMAGES: readonly Entry[] = [
  front("mcr.microsoft.com/azuredocs/azure-vote-front", {
    port: 80,
    handleRequest: (asked, call) => deferredResponse(() => vote(asked, call)),
  }),
  part("product-service", 3002, 3, products),
  part("order-service", 3000, 45, orders),
  part("store-front", 8080, 5, store),
];
