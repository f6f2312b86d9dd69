/** Istio's Bookinfo: the product page calls details and reviews, and two versions of reviews call ratings. */
import { bodyOf, html, json, deferredResponse, plain } from "../kit/responses";
import { decodeBase64, encodeBase64, queryOf } from "../kit/api";
import type { Entry } from "../kit/entry";
import { MS, SECOND, type Micros, type Task } from "../kit/kernel";
import { namesOf, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { at, escapeMarkup, jsonOrText, recordsIn, textIn } from "../kit/shared";
import { fetchUrl } from "../kit/shell";
import { hello } from "../kit/web-app";

const PORT = 9080;
const TITLE = "The Comedy of Errors";
const SUMMARY =
  "An early and short play of Shakespeare's, in which two pairs of twins are taken for each other.";
const OPINIONS = [
  "Great fun: somebody is always at the wrong door.",
  "Good for a laugh, though his later plays go deeper.",
];
const PASSED_ON = new Set(["end-user", "user-agent", "cookie", "authorization", "x-request-id"]);

interface Got {
  readonly status: number;
  readonly value: unknown;
}

/** Calls another Bookinfo service, propagating routing and tracing headers. */
function* callService(
  call: Call,
  name: string,
  id: string,
  given: ProgramRequest["headers"],
  timeout: Micros,
): Task<Got> {
  const { variables, process } = call;
  const domain = variables.get("SERVICES_DOMAIN");
  const host = (variables.get(`${name.toUpperCase()}_HOSTNAME`) ?? name) + (domain ? `.${domain}` : "");
  const headers = Object.fromEntries(Object.entries(given).filter(([header]) => PASSED_ON.has(header)));
  const url = { scheme: "http", host, port: PORT, path: `/${name}/${id}` } as const;
  const got = yield* fetchUrl(process, { url, headers }, { names: namesOf(call), timeout });
  if (got.ok && got.status === 200) return { status: 200, value: jsonOrText(got.body) };
  const error = `Sorry, product ${name} are currently unavailable for this book.`;
  return { status: got.ok ? got.status : 500, value: { error } };
}

/** The page uses a 3 s timeout per call and tries reviews twice. */
function* fetched(call: Call, name: string, id: string, user: string, asked: ProgramRequest): Task<Got> {
  const { "end-user": _, ...others } = asked.headers;
  const headers = user === "" ? others : { ...others, "end-user": user };
  const got = yield* callService(call, name, id, headers, 3 * SECOND);
  return got.status === 200 || name !== "reviews"
    ? got
    : yield* callService(call, name, id, headers, 3 * SECOND);
}

const shown = (value: unknown, path: string): string => {
  const found = at(value, path);
  return typeof found === "number" ? String(found) : typeof found === "string" ? escapeMarkup(found) : "";
};

const failed = (name: string, { value }: Got): string =>
  `<h4>Error fetching product ${name}</h4>\n<p>${shown(value, "error")}</p>`;

function detailsPart(got: Got): string {
  if (got.status !== 200) return failed("details", got);
  const rows = ["ISBN-10", "Publisher", "Pages", "Type", "Language"].map(
    (name) =>
      `<tr><th align="left">${name}</th>` +
      `<td>${shown(got.value, name) || shown(got.value, name.toLowerCase())}</td></tr>`,
  );
  return `<h4>Book Details</h4>\n<table>\n${rows.join("\n")}\n</table>`;
}

function reviewsPart(got: Got): string {
  if (got.status !== 200) return failed("reviews", got);
  const parts = recordsIn(at(got.value, "reviews")).map((review) => {
    const stars = Math.max(0, Math.min(5, Number(shown(review, "rating.stars")) || 0));
    const rating =
      stars > 0
        ? `<p style="color: ${shown(review, "rating.color")}">${"★".repeat(stars).padEnd(5, "☆")}</p>\n`
        : "";
    const error = shown(review, "rating.error");
    const text = `<blockquote>${shown(review, "text")} (${shown(review, "reviewer")})</blockquote>`;
    return `${rating}${error && `<p style="color: red">${error}</p>\n`}${text}`;
  });
  return `<h4>Book Reviews</h4>\n${parts.join("\n")}\n<p>Reviews served by:\n${shown(got.value, "podname")}\n</p>`;
}

function page(user: string, ...parts: readonly string[]): ProgramResponse {
  const form =
    '<form method="post" action="login"><input name="username" placeholder="Username" aria-label="Username"> ' +
    '<input name="passwd" type="password" placeholder="Password" aria-label="Password"> ' +
    "<button>Sign in</button></form>";
  const who = user === "" ? form : `<p>${escapeMarkup(user)} <a href="logout">Sign out</a></p>`;
  return html(
    '<!DOCTYPE html>\n<html>\n<head>\n<meta charset="utf-8">\n<title>Simple Bookstore App</title>\n</head>\n' +
      `<body style="font-family: sans-serif">\n<h2>BookInfo Sample</h2>\n` +
      `${[who, ...parts].join("\n")}\n</body>\n</html>\n`,
  );
}

function productPage(asked: ProgramRequest, call: Call): ProgramResponse {
  const { path, method, headers } = asked;
  const user = decodeBase64(/(?:^|; *)session=([^;]*)/.exec(headers["cookie"] ?? "")?.[1] ?? "") ?? "";
  const back = (session: string): ProgramResponse => ({
    status: 302,
    headers: {
      location: headers["referer"] ?? "/productpage",
      "set-cookie": `session=${session}; HttpOnly; Path=/`,
    },
    body: "",
  });
  if (path === "/login")
    return method === "POST"
      ? back(encodeBase64(textIn(queryOf(bodyOf(asked)).query, "username")))
      : plain("Method Not Allowed\n", 405);
  if (path === "/logout") return back("; Max-Age=0");
  if (path === "/health") return html("Product page is healthy");
  if (path === "/" || path === "/index.html")
    return page(user, '<p><a href="/productpage?u=normal">Normal user</a></p>');
  if (path === "/api/v1/products") return json([{ id: 0, title: TITLE, descriptionHtml: SUMMARY }]);
  const [, id, part = "details"] = /^\/api\/v1\/products\/([^/]+)(?:\/(reviews|ratings))?$/.exec(path) ?? [];
  if (id === undefined && path !== "/productpage") return html("<title>404 Not Found</title>\n", 404);
  return deferredResponse(function* () {
    const first = yield* fetched(call, part, id ?? "0", user, asked);
    if (id !== undefined) return json(first.value, first.status);
    const reviews = yield* fetched(call, "reviews", "0", user, asked);
    return page(user, `<h3>${TITLE}</h3>\n<p>${SUMMARY}</p>`, detailsPart(first), reviewsPart(reviews));
  });
}

/** A service that handles `/NAME/ID` and `/health`. */
const about =
  (name: string, answer: (id: number, asked: ProgramRequest, call: Call) => ProgramResponse) =>
  (asked: ProgramRequest, call: Call): ProgramResponse => {
    const [, first, id = ""] = asked.path.split("/");
    if (first === "health") return json({ status: `${name} is healthy` });
    if (first !== name.toLowerCase()) return plain("Not Found\n", 404);
    return /^\d+$/.test(id)
      ? answer(Number(id), asked, call)
      : json({ error: "please provide numeric product id" }, 400);
  };

/** The timeout for ratings is 10 s in the version with black stars, and 2.5 s otherwise. */
const reviews = about("Reviews", (id, { headers }, call) =>
  deferredResponse(function* () {
    const color = call.variables.get("STAR_COLOR") ?? "black";
    const isRated = call.variables.get("ENABLE_RATINGS") === "true";
    const got = isRated
      ? yield* callService(call, "ratings", String(id), headers, color === "black" ? 10 * SECOND : 2500 * MS)
      : undefined;
    const all = OPINIONS.map((text, i) => {
      const reviewer = `Reviewer${i + 1}`;
      const stars = at(got?.value, `ratings.${reviewer}`);
      const rating =
        stars === undefined ? { error: "Ratings service is currently unavailable" } : { stars, color };
      return { reviewer, text, ...(isRated && { rating }) };
    });
    return json({ id: String(id), podname: call.context.sandbox.name, clustername: "null", reviews: all });
  }),
);

const BOOK = {
  author: "William Shakespeare",
  year: 1595,
  type: "paperback",
  pages: 200,
  publisher: "PublisherA",
  language: "English",
  "ISBN-10": "1234567890",
  "ISBN-13": "123-1234567890",
};

const shop = (
  names: string,
  handleRequest: (asked: ProgramRequest, call: Call) => ProgramResponse,
  env: Record<string, string> = {},
): Entry =>
  hello(
    names
      .split(" ")
      .flatMap((name) =>
        ["istio", "registry.istio.io/release"].map((place) => `${place}/examples-bookinfo-${name}`),
      )
      .join(" "),
    "*",
    { port: PORT, size: 80, tools: "debian with curl", handleRequest, image: { env, user: "1000" } },
  );

export const BOOKINFO: readonly Entry[] = [
  shop("productpage-v1", productPage),
  shop(
    "details-v1 details-v2",
    about("Details", (id) => json({ id, ...BOOK })),
  ),
  shop(
    "ratings-v1 ratings-v2",
    about("Ratings", (id) => json({ id, ratings: { Reviewer1: 5, Reviewer2: 4 } })),
  ),
  shop("reviews-v1", reviews),
  shop("reviews-v2", reviews, { ENABLE_RATINGS: "true", STAR_COLOR: "black" }),
  shop("reviews-v3", reviews, { ENABLE_RATINGS: "true", STAR_COLOR: "red" }),
];
