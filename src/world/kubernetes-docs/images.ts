/** Guestbooks from the Kubernetes docs. They write to the Redis leader and read from its followers. */
import { html, JSON_TYPE, deferredResponse, plain } from "../kit/responses";
import type { Entry } from "../kit/entry";
import { postedFields } from "../kit/forms";
import type { Task } from "../kit/kernel";
import type { ProgramResponse, ProgramRequest, Call } from "../kit/runtime";
import { escapeMarkup, jsonOrText } from "../kit/shared";
import { front, page } from "../kit/web-app";
import { queryRedis, command } from "../redis/images";

/** A guestbook's storage. `read` returns undefined if Redis does not respond. */
interface Book {
  read(): Task<readonly string[] | undefined>;
  add(messages: readonly string[], message: string): Task<unknown>;
}

/**
 * Browsers get the messages rendered on the server. Other clients get the static page, which does not wait for Redis.
 */
function frontPage(asked: ProgramRequest, book: Book): ProgramResponse {
  const form =
    '<form method="post"><input name="message" placeholder="Messages"> <button>Submit</button></form>';
  if (asked.method !== "POST" && asked.headers["accept"]?.includes("html") !== true)
    return page("Guestbook", form);
  return deferredResponse(function* () {
    const messages = yield* book.read();
    const { message = "" } = postedFields(asked);
    const isLost = message !== "" && (yield* book.add(messages ?? [], message)) === undefined;
    const shown = [...(messages ?? []), ...(message === "" || isLost ? [] : [message])];
    const trouble = messages === undefined || isLost ? "<p>redis does not answer.</p>\n" : "";
    return page(
      "Guestbook",
      `${form}\n${trouble}${shown.map((one) => `<div>${escapeMarkup(one)}</div>\n`).join("")}`,
    );
  });
}

/** The PHP guestbook stores all messages in one comma-separated string. */
function guestbook(asked: ProgramRequest, call: Call): ProgramResponse {
  const { path, query } = asked;
  const { cmd, key = "messages", value = "" } = query;
  const isOld = /:v[1-4]$/.test(call.context.container.image);
  const [leader, follower] = isOld ? ["redis-master", "redis-slave"] : ["redis-leader", "redis-follower"];
  if (path === "/" || path === "/index.html")
    return frontPage(asked, {
      *read() {
        const reply = yield* queryRedis(call, follower, ["GET", key]);
        return reply === undefined ? undefined : typeof reply === "string" ? reply.split(",") : [];
      },
      add: (messages, message) => queryRedis(call, leader, ["SET", key, [...messages, message].join(",")]),
    });
  if (path !== "/guestbook.php") return plain("Not Found", 404);
  const [host, words] = cmd === "set" ? [leader, ["SET", key, value]] : [follower, ["GET", key]];
  const read = (reply: string): ProgramResponse => ({
    status: 200,
    headers: JSON_TYPE,
    body: JSON.stringify(cmd === "set" ? { message: "Updated" } : { data: jsonOrText(reply) }),
  });
  return { status: 200, body: "", passes: { ...command(host, words), read } };
}

/** The Go guestbook takes list commands in the path, e.g. `/rpush/guestbook/hello`. */
function guestbookOfGo(asked: ProgramRequest, call: Call): ProgramResponse {
  const [, verb, key = "", value = ""] = asked.path.split("/");
  const json = (body: unknown): ProgramResponse => ({
    status: 200,
    headers: JSON_TYPE,
    body: JSON.stringify(body, null, 2),
  });
  const list = (host: string): ProgramResponse => ({
    ...plain(""),
    passes: { ...command(host, ["LRANGE", key, "0", "-1"]), read: (reply) => json(jsonOrText(reply)) },
  });
  if (verb === "env") return json(Object.fromEntries(call.variables));
  if (verb === "lrange") return list("redis-replica");
  if (verb === "")
    return frontPage(asked, {
      *read() {
        const reply = yield* queryRedis(call, "redis-replica", ["LRANGE", "guestbook", "0", "-1"]);
        return Array.isArray(reply) ? reply.map(String) : undefined;
      },
      add: (_, message) => queryRedis(call, "redis-master", ["RPUSH", "guestbook", message]),
    });
  if (verb !== "rpush") return plain("404 page not found\n", 404);
  const read = (): ProgramResponse => list("redis-master");
  return { ...plain(""), passes: { ...command("redis-master", ["RPUSH", key, value]), read } };
}

export const IMAGES: readonly Entry[] = [
  front("registry.k8s.io/guestbook", { port: 3000, handleRequest: guestbookOfGo }),
  front("gcr.io/google-samples/gb-frontend us-docker.pkg.dev/google-samples/containers/gke/gb-frontend", {
    port: 80,
    handleRequest: guestbook,
  }),
  front("gcr.io/google-samples/hello-go-gke", {
    port: 80,
    handleRequest: () => ({ status: 200, headers: JSON_TYPE, body: '{"message":"Hello"}\n' }),
  }),
  front("gcr.io/google-samples/hello-frontend", {
    port: 80,
    handleRequest: ({ path }) => ({
      ...plain(""),
      passes: { url: `http://hello${path}` },
      otherwise: () => html("<h1>502 Bad Gateway</h1>\n", 502),
    }),
  }),
];
