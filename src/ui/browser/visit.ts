/** A visit of a page is a line with curl on the workstation: it takes the same way, and stands in the history. */
import { shellLine } from "../../shared/shell-word";
import { PASSWORD_MARK } from "../store/password-mark";

export interface Visit {
  readonly url: string;
  /** The fields of a form that is posted. */
  readonly sends?: string;
  /** Something was typed into a password field of its form. */
  readonly hasPassword?: boolean;
}

/** What somebody has told the browser about a site. */
export interface Site {
  /** Its certificate is taken, whoever has signed it. */
  readonly isTrusted?: boolean;
  /** `USER:PASSWORD` */
  readonly login?: string;
}

export type Page =
  | {
      readonly kind: "html" | "text";
      /** Behind all redirections. */
      readonly url: string;
      readonly status: number;
      readonly body: string;
      readonly isCut: boolean;
    }
  | { readonly kind: "untrusted" | "failed"; readonly url: string; readonly why: string };

/** So much of a page is shown: more would hold up the stage. */
const LONGEST = 50_000;
const MOST: Readonly<Record<"html" | "text", readonly (readonly [what: RegExp, count: number])[]>> = {
  html: [
    [/<[a-z]/gi, 1200],
    [/<(?:input|select|textarea|button)\b/gi, 60],
    [/\n/g, 2000],
  ],
  text: [[/\n/g, 500]],
};

function shortened(body: string, kind: "html" | "text"): string {
  const start = body.slice(0, LONGEST);
  const ends = MOST[kind].map(([what, count]) => [...start.matchAll(what)][count]?.index ?? LONGEST);
  return start.slice(0, Math.min(...ends));
}

const COOKIES = "/tmp/browser-cookies";
const AGENT = "Mozilla/5.0 (X11; Linux x86_64)";
/** What curl ends with when it does not trust a certificate. */
const UNTRUSTED = 60;

/** Where a link on the page `from` leads. undefined: to no page of the web. */
export function addressOf(link: string, from?: string): string | undefined {
  try {
    const url = new URL(link, from);
    url.hash = "";
    return /^https?:$/.test(url.protocol) ? url.href : undefined;
  } catch {
    return undefined;
  }
}

/** What somebody means who types this into the bar. */
export const typedAddress = (typed: string): string | undefined =>
  addressOf(/^\s*\w+:\/\//.test(typed) ? typed : `http://${typed.trim()}`);

/** Does it ask for a password, by a field of its own or by the browser's? */
export const asksForPassword = (page: Page): boolean =>
  "status" in page &&
  (page.status === 401 || (page.kind === "html" && /\btype\s*=\s*["']?password/i.test(page.body)));

/** What sending a form asks for. */
export function visitOfForm(url: string, method: string, fields: URLSearchParams): Visit {
  if (method.toLowerCase() === "post") return { url, sends: fields.toString() };
  return { url: `${url.replace(/\?.*/, "")}?${fields.toString()}` };
}

export function lineOf({ url, sends, hasPassword }: Visit, { isTrusted, login }: Site): string {
  const words = [
    ["curl", url, ...(sends === undefined ? [] : ["-d", sends])],
    ["-gsSL", "-m", "30", "-A", AGENT, "-H", "Accept: text/html,*/*"],
    ["-b", COOKIES, "-c", COOKIES, "-w", "\\n%{http_code} %{url_effective} %{content_type}"],
    isTrusted === true ? ["-k"] : [],
    login === undefined ? [] : ["-u", login],
  ];
  return shellLine(words.flat()) + (hasPassword === true ? ` ${PASSWORD_MARK}` : "");
}

/** The page that came of that line. */
export function pageOf(visit: Visit, code: number, out: string, err: string): Page {
  const end = out.lastIndexOf("\n");
  const [status, effective = "", type = ""] = out.slice(end + 1).split(" ");
  const url = addressOf(effective) ?? visit.url;
  if (code !== 0)
    return {
      kind: code === UNTRUSTED ? "untrusted" : "failed",
      url,
      why: err.replace(/^curl: \(\d+\) |\n.*/gs, ""),
    };
  const body = out.slice(0, Math.max(0, end));
  const kind = (type === "" ? /^\s*</.test(body) : /html/i.test(type)) ? "html" : "text";
  const shown = shortened(body, kind);
  return { kind, url, status: Number(status), body: shown, isCut: shown.length < body.length };
}
