/** Course apps backed by MongoDB: mongo-express, and a crash course's profile page. */
import { json, plain } from "../kit/responses";
import { decodeBase64 } from "../kit/api";
import { backTo, expressNotFound, fieldsOf, form, sheet } from "../kit/forms";
import type { ProgramResponse, ProgramRequest, Call } from "../kit/runtime";
import { escapeMarkup, readJson, textIn } from "../kit/shared";
import { documentsIn, METHOD, MONGO } from "./server";

const quoted = JSON.stringify;

/**
 * Creates a client that sends a shell command and transforms the reply.
 * @param address `USER:PASSWORD@HOST:PORT`
 */
function clientOf(address: string, failed: (why: string) => ProgramResponse) {
  const [, user = "", password = "", host = "", port = MONGO] =
    /^(?:mongodb:\/\/)?(?:([^:@/]*):([^@]*)@)?([^:/?]*)(?::(\d+))?/.exec(address) ?? [];
  return (database: string, text: string, then: (reply: string) => ProgramResponse): ProgramResponse => ({
    ...plain(""),
    passes: {
      url: `http://${host}:${port}/`,
      method: METHOD,
      body: JSON.stringify({ text, user, password, database }),
      read(reply) {
        const error = textIn(readJson(reply), "error");
        return error === "" ? then(reply) : failed(error);
      },
    },
    otherwise: () => failed(`Could not connect to database at ${host}:${port}`),
  });
}

const NAME = /^[\w-][\w.-]*$/;

/** Lists and creates databases, collections and documents. Requires mongo-express's own credentials. */
export function mongoExpress(asked: ProgramRequest, { variables }: Call): ProgramResponse {
  const set = (name: string, usual = ""): string => variables.get(`ME_CONFIG_${name}`) ?? usual;
  const login = `${set("BASICAUTH_USERNAME", "admin")}:${set("BASICAUTH_PASSWORD", "pass")}`;
  const given = decodeBase64(asked.headers["authorization"]?.replace(/^Basic /, "") ?? "");
  if (set("BASICAUTH", "true") !== "false" && given !== login)
    return {
      ...plain("Unauthorized", 401),
      headers: { "www-authenticate": 'Basic realm="Authorization Required"' },
    };
  const server = `${set("MONGODB_SERVER", "mongo")}:${set("MONGODB_PORT", String(MONGO))}`;
  const address = set(
    "MONGODB_URL",
    `${set("MONGODB_ADMINUSERNAME")}:${set("MONGODB_ADMINPASSWORD")}@${server}`,
  );
  const ask = clientOf(address, (why) => plain(`${why}\n`, 500));
  const [path, database = "", collection] = /^\/(?:db\/([\w-]+)(?:\/([\w.-]+))?\/?)?$/.exec(asked.path) ?? [];
  if (path === undefined) return expressNotFound(asked);
  const kind = collection === undefined ? (database === "" ? "Database" : "Collection") : "Document";
  const documents = `db.getCollection(${quoted(collection)})`;
  if (asked.method === "POST") {
    const wanted = textIn(fieldsOf(asked), kind.toLowerCase());
    const done = (): ProgramResponse => backTo(path);
    if (kind === "Document") return ask(database, `${documents}.insertOne(${wanted})`, done);
    if (!NAME.test(wanted) || (kind === "Database" && wanted.includes(".")))
      return plain(`That ${kind.toLowerCase()} name is invalid.\n`, 400);
    // A database exists once it has a collection.
    return ask(
      database || wanted,
      `db.createCollection(${quoted(database === "" ? "delete_me" : wanted)})`,
      done,
    );
  }
  const maker = form(path, `<input name="${kind.toLowerCase()}"> <button>Create ${kind}</button>`);
  const page = (items: readonly string[]): ProgramResponse =>
    sheet("Mongo Express", `<p><a href="/">Home</a></p>\n<p>${kind}s: ${items.join(" ")}</p>\n${maker}`);
  if (kind === "Document")
    return ask(database, `${documents}.find()`, (reply) =>
      page(documentsIn(reply).map((one) => `<br><code>${escapeMarkup(JSON.stringify(one))}</code>`)),
    );
  const link = (name: string): string => `<a href="/db/${database && `${database}/`}${name}">${name}</a>`;
  return ask(database, database === "" ? "show dbs" : "show collections", (reply) =>
    page((escapeMarkup(textIn(readJson(reply), "out")).match(/^\S+/gm) ?? []).map(link)),
  );
}

const PROFILE = { name: "Anna Smith", email: "anna.smith@example.com", interests: "coding" };

/** Renders the data that the real page's script would fetch. Like the real app, exits on a MongoDB error. */
export function profile(asked: ProgramRequest, { variables, process, err }: Call): ProgramResponse {
  const [user, password, host] = ["USER_NAME", "USER_PWD", "DB_URL"].map((name) => variables.get(name));
  const ask = clientOf(`${user}:${password}@${host}`, (why) => {
    err(`${why}\n`);
    process.after(0, () => process.exit(1, "Error"), undefined);
    return { status: 0, body: "" };
  });
  const route = `${asked.method === "HEAD" ? "GET" : asked.method} ${asked.path}`;
  if (route === "POST /update-profile") {
    const fields = { ...fieldsOf(asked), userid: 1 };
    const text = `db.users.updateOne({userid: 1}, {$set: ${quoted(fields)}}, {upsert: true})`;
    return ask("my-db", text, () => ("page" in asked.query ? backTo("/") : json(fields)));
  }
  const find = "db.users.findOne({userid: 1})";
  if (route === "GET /get-profile") return ask("my-db", find, (reply) => json(documentsIn(reply)[0] ?? {}));
  if (route !== "GET /") return expressNotFound(asked);
  const page = (found: unknown): ProgramResponse => {
    const rows = Object.entries(PROFILE).map(
      ([name, usual]) =>
        `<p>${name}: <input name="${name}" value="${escapeMarkup(textIn(found, name) || usual)}"></p>\n`,
    );
    return sheet(
      "User profile",
      form("/update-profile?page", `\n${rows.join("")}<button>Update Profile</button>`),
    );
  };
  // Only browsers run the script. The page itself is served without a database.
  const read = clientOf(`${user}:${password}@${host}`, () => page({}));
  const isBrowser = /html/.test(asked.headers["accept"] ?? "");
  return (isBrowser ? ask : read)("my-db", find, (reply) => page(documentsIn(reply)[0]));
}
