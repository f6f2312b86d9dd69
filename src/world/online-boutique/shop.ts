/** Online Boutique's pages, catalog and cart. gRPC calls are simulated as JSON, and the products are invented. */
import { bodyOf, json, deferredResponse, newId, plain } from "../kit/responses";
import { backTo, button, fieldsOf, form, sheet } from "../kit/forms";
import { SECOND, type Process, type Task } from "../kit/kernel";
import { namesOf, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { err, escapeMarkup, ok, readJson, recordsIn, textIn, textsIn, type Result } from "../kit/shared";
import { fetchUrl, parseUrl } from "../kit/shell";
import { standInResponse } from "../kit/stand-in";
import { queryRedis } from "../redis/images";

const METHOD = "GRPC";
const PRODUCTS = [
  { id: "OLJCESPC7Z", name: "Diving Mask", price: "24.50" },
  { id: "66VCHSJNUP", name: "Sailor's Shirt", price: "17.00" },
  { id: "1YMWWN1N4O", name: "Compass", price: "89.90" },
];

export const catalogue = (asked: ProgramRequest, call: Call): ProgramResponse =>
  asked.method === METHOD ? json(PRODUCTS) : standInResponse(asked, call);

/** Cart storage used when Redis is not configured. */
const inMemory = new WeakMap<Process, Map<string, readonly string[]>>();

/** A cart is a list with one product ID per item. */
function* stored(
  call: Call,
  method: string,
  [user = "", ...added]: readonly string[],
): Task<ProgramResponse> {
  const redis = parseUrl(call.variables.get("REDIS_ADDR") ?? "");
  if (redis === undefined) {
    const carts = inMemory.get(call.process) ?? new Map<string, readonly string[]>();
    inMemory.set(call.process, carts);
    return json(carts.set(user, [...(carts.get(user) ?? []), ...added]).get(user));
  }
  const words = method === "/AddItem" ? ["RPUSH", user, ...added] : ["LRANGE", user, "0", "-1"];
  const reply = yield* queryRedis(call, redis.host, words, { port: redis.port, password: "" });
  const isDone = typeof reply === "number" || Array.isArray(reply);
  return isDone ? json(reply) : plain("FailedPrecondition desc = Can't access cart storage.", 500);
}

export const cart = (asked: ProgramRequest, call: Call): ProgramResponse =>
  asked.method === METHOD
    ? deferredResponse(() => stored(call, asked.path, textsIn(readJson(bodyOf(asked)))))
    : standInResponse(asked, call);

type Called = Task<Result<unknown, string>>;

function* rpc(call: Call, service: string, method: string, ...words: readonly string[]): Called {
  const variable = `${service}_SERVICE_ADDR`;
  const url = parseUrl(`${call.variables.get(variable) ?? ""}/${method}`);
  if (url === undefined) return err(`environment variable "${variable}" not set`);
  const request = { url, method: METHOD, body: JSON.stringify(words) };
  const got = yield* fetchUrl(call.process, request, { names: namesOf(call), timeout: 20 * SECOND });
  if (got.ok && got.status === 200) return ok(readJson(got.body));
  if (got.ok)
    return err(`rpc error: code = ${got.status === 500 ? got.body : `Unavailable desc = ${got.body}`}`);
  const how = got.failure === "refused" ? "connect: connection refused" : "i/o timeout";
  const dialing = `transport: Error while dialing: dial tcp ${got.address}:${url.port}: ${how}`;
  const why =
    got.address === ""
      ? "name resolver error: produced zero addresses"
      : `connection error: desc = "${dialing}"`;
  return err(`rpc error: code = Unavailable desc = ${why}`);
}

function failed(call: Call, what: string, why: string, status = 500): ProgramResponse {
  const error = `${what}: ${why}`;
  call.out(`${JSON.stringify({ error, message: "request error", severity: "error" })}\n`);
  return { ...sheet("Online Boutique", `<h2>Uh, oh!</h2>\n<pre>${escapeMarkup(error)}</pre>`), status };
}

function* shop(asked: ProgramRequest, call: Call, user: string): Task<ProgramResponse> {
  const { path, method } = asked;
  const adds = method === "POST" && path === "/cart";
  const money = adds ? ok([]) : yield* rpc(call, "CURRENCY", "GetSupportedCurrencies");
  if (!money.ok) return failed(call, "could not retrieve currencies", money.error);
  const id = adds ? textIn(fieldsOf(asked), "product_id") : /^\/product\/(.+)/.exec(path)?.[1];
  const all = yield* rpc(call, "PRODUCT_CATALOG", "ListProducts");
  if (!all.ok) return failed(call, `could not retrieve product${id === undefined ? "s" : ""}`, all.error);
  const products = recordsIn(all.value).filter((one) => id === undefined || one["id"] === id);
  if (id !== undefined && products.length === 0)
    return failed(
      call,
      "could not retrieve product",
      `rpc error: code = NotFound desc = no product with ID ${id}`,
    );
  if (adds) {
    const length = Number(fieldsOf(asked)["quantity"]);
    if (!(length >= 1 && length <= 10))
      return failed(call, "Field 'Quantity' is invalid", "from 1 to 10", 422);
    const added = yield* rpc(call, "CART", "AddItem", user, ...Array.from({ length }, () => id ?? ""));
    return added.ok ? backTo("/cart") : failed(call, "failed to add to cart", added.error);
  }
  const held = yield* rpc(call, "CART", "GetCart", user);
  if (!held.ok) return failed(call, "could not retrieve cart", held.error);
  const pieces = textsIn(held.value);
  const isCart = path === "/cart";
  const quote = isCart ? yield* rpc(call, "SHIPPING", "GetQuote") : ok([]);
  if (!quote.ok) return failed(call, "failed to get shipping quote", quote.error);
  const lines = products.flatMap((one) => {
    const [key = "", name, price] = ["id", "name", "price"].map((field) => textIn(one, field));
    const line = `<a href="/product/${key}">${name}</a> $${price}`;
    const count = pieces.filter((piece) => piece === key).length;
    if (isCart) return count === 0 ? [] : [`<p>${line}, Quantity: ${count}</p>`];
    const amount = '<input name="quantity" value="1" size="2">';
    return [form("/cart", `${line} ${amount} ${button("product_id", key, "Add To Cart")}`)];
  });
  const end = isCart ? ["<p>Emptying the cart and checkout are not simulated.</p>"] : [];
  const top = `<p><a href="/">Hot Products</a> <a href="/cart">Cart (${pieces.length})</a></p>`;
  return sheet("Online Boutique", [top, ...lines, ...end].join("\n"));
}

export function frontend(asked: ProgramRequest, call: Call): ProgramResponse {
  if (asked.path === "/_healthz") return plain("ok");
  if (!/^\/(?:cart|product\/.+)?$/.test(asked.path)) return plain("404 page not found\n", 404);
  const known = /\bshop_session-id=([\w-]+)/.exec(asked.headers["cookie"] ?? "")?.[1];
  const user = known ?? newId(call.process, "shoppers");
  return deferredResponse(function* () {
    const answer = yield* shop(asked, call, user);
    return { ...answer, headers: { ...answer.headers, "set-cookie": `shop_session-id=${user}; Path=/` } };
  });
}
